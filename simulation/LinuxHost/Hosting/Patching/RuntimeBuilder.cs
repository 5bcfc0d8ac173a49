namespace SimGraph.Hosting.Patching;

/// <summary>Fills an empty folder with a private runtime.</summary>
internal sealed class RuntimeBuilder(
    InstalledRuntime installed, HandlerList handlers, ReadyToRunCompiler? compiler, Action<string> progress)
{
    public void Build(string folder, CancellationToken cancellation)
    {
        Copy(folder, cancellation);
        string framework = Path.Join(folder, installed.Framework);
        IReadOnlyList<string> patched = FrameworkPatcher.Patch(framework, handlers, cancellation);
        if (compiler is not null)
        {
            progress($"Precompiling {patched.Count} assemblies, which takes up to a minute.");
            compiler.Compile(patched, [], progress, cancellation);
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
