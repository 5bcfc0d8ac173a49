namespace SimGraph.Hosting.Model.Servers;

/// <summary>The places in which servers are installed.</summary>
internal static class ServerFolders
{
    /// <summary>Returns the full path of each installed program of a preset, those of <c>PATH</c> first.</summary>
    public static IEnumerable<string> ProgramsOf(Preset preset, Func<string, string?> variables)
    {
        string?[] prefixes =
        [
            variables("CONDA_PREFIX"), .. preset.InstallPrefixes.SelectMany(Matching), "/usr/local", "/usr",
            .. CondaEnvironments(variables),
        ];
        string[] folders =
            [.. variables("PATH")?.Split(':') ?? [], .. prefixes.OfType<string>().Select(static prefix => $"{prefix}/bin"), "/usr/sbin"];
        return folders.Where(Path.IsPathRooted)
            .Select(folder => Path.Join(folder, preset.Program))
            .Where(File.Exists)
            .Select(Path.GetFullPath)
            .Select(WithTools)
            .Distinct();
    }

    private static IEnumerable<string> CondaEnvironments(Func<string, string?> variables)
    {
        string? home = variables("HOME");
        string?[] roots = [variables("MAMBA_ROOT_PREFIX"), $"{home}/micromamba", $"{home}/miniforge3", $"{home}/.conda", "/opt/conda"];

        // conda, mamba and micromamba add each environment that they create to this list, wherever it is.
        return roots.SelectMany(static root => Matching($"{root}/envs/*")).Concat(LinesOf($"{home}/.conda/environments.txt"));
    }

    private static string[] LinesOf(string file)
    {
        try
        {
            return File.Exists(file) ? File.ReadAllLines(file) : [];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static IEnumerable<string> Matching(string path) => Path.GetDirectoryName(path) is { } folder && Directory.Exists(folder)
        ? Directory.GetDirectories(folder, Path.GetFileName(path), new EnumerationOptions()).Order(StringComparer.Ordinal)
        : [];

    // A link leads to the folder of the tools. A link to another name is kept, because Redis selects its function by its name.
    private static string WithTools(string path) => File.ResolveLinkTarget(path, returnFinalTarget: true) is { } target
        && target.Name == Path.GetFileName(path) ? target.FullName : path;
}
