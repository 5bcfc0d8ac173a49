namespace SimGraph.Properties;

/// <summary>How <c>mutants --stops</c> and the FsCheck properties communicate.</summary>
internal static class StopTrialProtocol
{
    /// <summary>The environment variable that names a folder with the files below, and the key of the switches in AppContext.</summary>
    public const string Name = "SIMGRAPH_STOP_MUTANTS";

    /// <summary>Has the id of each mutant to try on a line.</summary>
    public const string Mutants = "mutants.txt";

    /// <summary>The properties append the id of each mutant whose code a run has executed.</summary>
    public const string Executed = "executed.txt";

    /// <summary>The properties append the id of each mutant that they find, a tab, and the property with its violation.</summary>
    public const string Found = "found.txt";
}
