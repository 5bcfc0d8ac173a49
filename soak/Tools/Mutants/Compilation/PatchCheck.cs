using SimGraph.Soak.Processes;

namespace SimGraph.Soak.Tools.Mutants.Compilation;

/// <summary>Compiles patches without running them. A patch can still apply after a name that it uses has changed.</summary>
internal static class PatchCheck
{
    /// <summary>Checks the named defects, or else all patches, including those in subfolders. Returns the exit code.</summary>
    public static async Task<int> RunAsync(string[] names, Workspace workspace, int jobs, Terminal terminal)
    {
        var checkout = Checkout.Find(Environment.CurrentDirectory);
        string[] patches = names.Length > 0 ? [.. PlantedIndex.Load(checkout.PlantedFolder).Select(names).Select(workspace.PatchOf)]
            : Directory.GetFiles(checkout.PlantedFolder, $"*{PlantedIndex.PatchEnding}", SearchOption.AllDirectories);
        await workspace.PrepareAsync(checkout, [Workspace.ToolProject, Workspace.ServerProject], jobs, terminal.Interrupted);
        workspace.KeepUnchanged(workspace.Built);
        workspace.KeepUnchanged(workspace.OutputOf(Workspace.ServerProject));
        var build = new PatchBuild(workspace);
        int failed = 0;
        foreach (string patch in patches.Order(StringComparer.Ordinal))
        {
            string folder = Directory.CreateDirectory(Path.Combine(workspace.Folder, "check")).FullName;
            if (await build.BuildAsync([patch], workspace.Unchanged, folder, terminal.Interrupted) is { } problem)
            {
                terminal.Out.WriteLine($"{Path.GetFileName(patch)}: {problem}");
                failed++;
            }

            Directory.Delete(folder, recursive: true);
        }

        terminal.Out.WriteLine($"{patches.Length - failed} of {patches.Length} patches compile");
        return failed == 0 ? ExitCodes.Held : ExitCodes.Harness;
    }
}
