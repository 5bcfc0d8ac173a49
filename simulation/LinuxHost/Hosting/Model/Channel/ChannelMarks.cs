namespace SimGraph.Hosting.Model.Channel;

/// <summary>The guest sends lines of program output, and messages: a mark, the kind, the content and another mark.</summary>
internal static class ChannelMarks
{
    public const char Mark = '\u0001';
    public const char Event = 'e';
    public const char Choice = 'c';
    public const char Result = 'r';
    public const char LastResult = 'l';
    public const char Stuck = 's';
    public const char Workload = 't';
    public const char Progress = 'b';
    public const char Container = 'n';
    public const char Loading = 'a';
    public const char Loaded = 'd';
    public const char UsesSettings = 'f';
    public const char Rewrite = 'w';

    /// <summary>Starts the simulator's program as the rewriter of assemblies, and not as a guest.</summary>
    public const string RewriterArgument = "rewrite";

    /// <summary>Encloses the boot number that precedes a line of standard output which may belong to the history.</summary>
    public const char MayBeEvent = '\u0002';
}
