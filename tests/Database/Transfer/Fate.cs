namespace SimGraph.Tests.Transfer;

/// <summary>What happens to a command when the connection is lost.</summary>
internal enum Fate
{
    /// <summary>The command never arrives.</summary>
    Lost,

    /// <summary>The command is applied, but the response is lost.</summary>
    Applied,

    /// <summary>The command arrives during the next import.</summary>
    Late,
}
