namespace SimGraph.Hosting.Patching;

/// <summary>
/// Builds a private runtime in a temporary folder and then renames it, so a folder with the final name is always complete.
/// </summary>
internal sealed class RuntimeBuilder(
    InstalledRuntime installed, HandlerList handlers, ReadyToRunCompiler? compiler, Action<string> progress)
{
    public void Build(string folder, CancellationToken cancellation) => CreateAtomically(folder, temporary =>
    {
        Copy(temporary, cancellation);
        string framework = Path.Join(temporary, installed.Framework);
        IReadOnlyList<string> patched = FrameworkPatcher.Patch(framework, handlers, cancellation);
        if (compiler is not null)
        {
            progress($"Precompiling {patched.Count} assemblies, which takes up to a minute.");
            compiler.Compile(patched, [], progress, cancellation);
        }
    });

    public static void CreateAtomically(string folder, Action<string> fill)
    {
        string temporary = RuntimeCache.Temporary(folder);
        Directory.CreateDirectory(temporary);
        try
        {
            fill(temporary);
            Publish(temporary, folder);
        }
        finally
        {
            if (Directory.Exists(temporary))
            {
                Directory.Delete(temporary, recursive: true);
            }
        }
    }

    /// <summary>Another process may have won the race, which is harmless: its runtime is identical.</summary>
    private static void Publish(string temporary, string folder)
    {
        try
        {
            Directory.Move(temporary, folder);
        }
        catch (IOException) when (Directory.Exists(folder))
        {
        }
    }

    /// <summary>Avoids links: the runtime would follow them to the unpatched framework, and an update of .NET would break them.</summary>
    private void Copy(string to, CancellationToken cancellation)
    {
        File.Copy(Path.Join(installed.Root, "dotnet"), Path.Join(to, "dotnet"));
        foreach (string folder in installed.Folders)
        {
            string from = Path.Join(installed.Root, folder);
            foreach (string file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
            {
                cancellation.ThrowIfCancellationRequested();
                string copy = Path.Join(to, folder, Path.GetRelativePath(from, file));
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.Copy(file, copy);
            }
        }
    }
}
