namespace SimGraph.Tests;

/// <summary>
/// Locates the repository files that tests read: golden files, recorded histories and documents. The search walks up from the build folder,
/// because CI builds remap the compiler's source paths.
/// </summary>
internal static class RepositoryFiles
{
    public static string Golden { get; } = Find("tests", "Database", "Storage", "golden");

    public static string Configuration { get; } = new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name;

    /// <summary>Returns an assembly in the output folder of its own project, which is built with these tests.</summary>
    public static string OutputOf(string project, string assembly) =>
        Find([.. project.Split('/'), "bin", Configuration, "net11.0", $"{assembly}.dll"]);

    public static string Find(params string[] path)
    {
        for (DirectoryInfo? folder = new(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
        {
            if (File.Exists(Path.Join(folder.FullName, "SimGraph.sln")))
            {
                return Path.Join([folder.FullName, .. path]);
            }
        }

        throw new DirectoryNotFoundException(
            $"SimGraph.sln was not found above {AppContext.BaseDirectory}; run the tests from the build folder of a checkout.");
    }
}
