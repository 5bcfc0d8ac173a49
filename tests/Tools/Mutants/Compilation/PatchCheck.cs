using SimGraph.Soak.Database;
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
        await foreach ((string patch, string problem) in FindBrokenAsync(patches, PatchBuild.FilesOf, BuildAsync))
        {
            terminal.Out.WriteLine($"{Path.GetFileName(patch)}: {problem}");
            failed++;
        }

        terminal.Out.WriteLine($"{patches.Length - failed} of {patches.Length} patches compile");
        return failed == 0 ? ExitCodes.Held : ExitCodes.Harness;

        async Task<string?> BuildAsync(string[] batch)
        {
            string folder = Directory.CreateDirectory(Path.Combine(workspace.Folder, "check")).FullName;
            string? problem = await build.BuildAsync(batch, workspace.Unchanged, folder, terminal.Interrupted);
            Directory.Delete(folder, recursive: true);
            return problem;
        }
    }

    /// <summary>
    /// Returns the patches that fail when they are built alone. A build takes seconds, so patches of different files share one, and only
    /// a batch that fails is divided.
    /// </summary>
    /// <param name="patches">The paths of the patches.</param>
    /// <param name="filesOf">Lists the files that a patch changes.</param>
    /// <param name="build">Returns an error message, or null if the patches compile together.</param>
    internal static async IAsyncEnumerable<(string Patch, string Problem)> FindBrokenAsync(
        IEnumerable<string> patches, Func<string, IEnumerable<string>> filesOf, Func<string[], Task<string?>> build)
    {
        var pending = new Queue<string[]>(BatchesOf(patches, filesOf));
        while (pending.TryDequeue(out string[]? batch))
        {
            if (await build(batch) is not { } problem)
            {
                continue;
            }

            if (batch is [var patch])
            {
                yield return (patch, problem);
            }
            else
            {
                pending.Enqueue(batch[..(batch.Length / 2)]);
                pending.Enqueue(batch[(batch.Length / 2)..]);
            }
        }
    }

    private static IEnumerable<string[]> BatchesOf(IEnumerable<string> patches, Func<string, IEnumerable<string>> filesOf)
    {
        List<(List<string> Patches, HashSet<string> Files)> batches = [];
        foreach (string patch in patches.Order(StringComparer.Ordinal))
        {
            HashSet<string> files = [.. filesOf(patch)];
            int free = batches.FindIndex(batch => !batch.Files.Overlaps(files));
            if (free < 0)
            {
                batches.Add(([patch], files));
            }
            else
            {
                batches[free].Patches.Add(patch);
                batches[free].Files.UnionWith(files);
            }
        }

        return batches.Select(static batch => batch.Patches.ToArray());
    }
}
