namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>Reads the list of projects that the build has put into the output of the tests.</summary>
internal static class ReferencedProjects
{
    /// <summary>Returns the full paths of each project's file and assembly; none if the tests lack SimGraph.Interception.</summary>
    public static IEnumerable<(string File, string Assembly)> In(string outputFolder)
    {
        string FullPathOf(string path) => Path.GetFullPath(path.Replace('\\', '/'), outputFolder);
        string list = Path.Join(outputFolder, PatchedFiles.Folder, PatchedFiles.Projects);
        return from line in File.Exists(list) ? File.ReadLines(list) : []
               let parts = line.Split('|')
               select (FullPathOf(parts[0]), FullPathOf(parts[1]));
    }
}
