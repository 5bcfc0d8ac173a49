using System.CommandLine;

namespace SimGraph.Server;

/// <summary>Lets a member command make a change that would lose the quorum.</summary>
internal sealed class ForceOption : Option<bool>
{
    public ForceOption()
        : base("--force") =>
        Description = "Make the change even if too few voters answer. The cluster then serves nothing until enough of them return.";
}
