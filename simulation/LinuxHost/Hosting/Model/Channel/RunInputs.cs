namespace SimGraph.Hosting.Model.Channel;

/// <summary>What a run has used besides its plan.</summary>
/// <param name="Methods">The <see cref="Programs.MethodNumber"/> of each method of the user that it has executed.</param>
/// <param name="Paths">The real files that it has read or looked for. A folder that it has listed ends with a slash.</param>
internal sealed record RunInputs(IReadOnlyList<int> Methods, IReadOnlyList<string> Paths)
{
    // As in runtimes/unix/lib/net11.0/de.
    private const int FolderDepth = 5;

    /// <summary>The names of the source files whose lines its result shows. The parent process adds them.</summary>
    public IReadOnlyList<string> Sources { get; init; } = [];

    /// <summary>Returns the assemblies, native libraries and manifests in the folder of a .NET program.</summary>
    public static string[] RuntimeFilesOf(string program)
    {
        string[] endings = [".dll", ".so", ".deps.json", ".runtimeconfig.json"];
        var everywhere = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = FolderDepth };
        return Array.FindAll(
            Directory.GetFiles(Path.GetDirectoryName(program)!, "*", everywhere),
            file => Array.Exists(endings, ending => file.EndsWith(ending, StringComparison.Ordinal)));
    }
}
