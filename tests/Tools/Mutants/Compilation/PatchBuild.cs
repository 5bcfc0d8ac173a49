// A patch changes one or two files, and a full build takes twenty times as long as compiling only their assemblies. So the compiler
// invocations are recorded while the unchanged system is built, and an invocation is repeated only if its sources or the API of its
// references have changed.

using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Text.RegularExpressions;
using SimGraph.Soak.Processes;

namespace SimGraph.Soak.Tools.Mutants.Compilation;

/// <summary>Creates patched copies of a built program. Supports concurrent calls.</summary>
#pragma warning disable CA1001 // The semaphore has no handle.
internal sealed partial class PatchBuild(Workspace workspace)
#pragma warning restore CA1001
{
    // The reference assembly of /refout has the state machines of async methods, so removing an await would count as a new API.
    private const string OnlyApi = "/refonly";

    private readonly Dictionary<string, string?> _unchangedReferences = new(StringComparer.Ordinal);
    private readonly SemaphoreSlim _referencesGate = new(1);

    /// <summary>Copies a program and replaces the assemblies that the patches change.</summary>
    /// <param name="patches">Applied in this order.</param>
    /// <param name="program">Folder of the unchanged program.</param>
    /// <param name="folder">A new folder for all output.</param>
    /// <param name="cancellation">Cancels the build.</param>
    /// <returns>An error message, or null if the patched program is in <see cref="ProgramIn"/>.</returns>
    public async Task<string?> BuildAsync(IReadOnlyList<string> patches, string program, string folder, CancellationToken cancellation)
    {
        string sources = Path.Combine(folder, "source");
        string[] files = [.. patches.SelectMany(FilesOf).Distinct(StringComparer.Ordinal)];
        if (Array.Find(files, static file => !file.EndsWith(".cs", StringComparison.Ordinal)) is { } other)
        {
            return $"only C# files can be patched, and it changes {other}";
        }

        Directory.CreateDirectory(sources);
        foreach (string file in files.Where(file => File.Exists(workspace.PathInTree(file))))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(sources, file))!);
            File.Copy(workspace.PathInTree(file), Path.Combine(sources, file));
        }

        foreach (string patch in patches)
        {
            ChildResult applied = await workspace.ApplyAsync(patch, sources, cancellation);
            if (!applied.Succeeded)
            {
                return $"the patch does not apply: {applied.Explanation}";
            }
        }

        Workspace.CopyFolder(program, ProgramIn(folder));
        return await CompileAsync(files, folder, cancellation) ?? Verify(folder);
    }

    /// <summary>Lists the files that a patch changes, relative to the checkout.</summary>
    public static IEnumerable<string> FilesOf(string patch) => File.ReadLines(patch).Select(static line => FileOfPatch().Match(line))
        .Where(static match => match.Success).Select(static match => match.Groups["file"].Value);

    public static string ProgramIn(string folder) => Path.Combine(folder, "program");

    /// <summary>
    /// Returns an error unless the program has each assembly that was compiled from the patches. Rewriting keeps a module's version id.
    /// </summary>
    public static string? Verify(string folder)
    {
        string compiled = Path.Combine(folder, "compiled");
        if (!Directory.Exists(compiled))
        {
            return "the patch changes no assembly";
        }

        string? replaced = Directory.EnumerateFiles(compiled, "*.dll")
            .FirstOrDefault(file => VersionOf(file) != VersionOf(Path.Combine(ProgramIn(folder), Path.GetFileName(file))));
        return replaced is null ? null : $"the program's {Path.GetFileName(replaced)} does not contain the patch";
    }

    private static Guid VersionOf(string assembly)
    {
        using var file = new PEReader(File.OpenRead(assembly));
        MetadataReader metadata = file.GetMetadataReader();
        return metadata.GetGuid(metadata.GetModuleDefinition().Mvid);
    }

    private async Task<string?> CompileAsync(string[] files, string folder, CancellationToken cancellation)
    {
        var references = new Dictionary<string, string>(StringComparer.Ordinal);
        CompilerCall[] calls =
            [.. workspace.ReadCompilerCalls().Where(call => File.Exists(Path.Combine(ProgramIn(folder), call.AssemblyFile)))];
        if (Array.Find(files, file => OwnerOf(file, calls) is null) is { } foreign)
        {
            return $"the patch changes {foreign}, which is in no built project of the program";
        }

        foreach (CompilerCall call in calls)
        {
            Dictionary<string, string?> sources = files.Where(file => OwnerOf(file, calls) == call).ToDictionary(
                workspace.PathInTree, file => Path.Combine(folder, "source", file) is var path && File.Exists(path) ? path : null,
                StringComparer.Ordinal);
            if (sources.Count == 0 && !call.References.Any(references.ContainsKey))
            {
                continue;
            }

            string output = Path.Combine(folder, "compiled", call.AssemblyFile);
            string sourceFolder = Path.Combine(folder, "source");
            string[] arguments = [.. call.With(sources, references)];
            ChildResult compiled = await CompileAsync(call, arguments, output, sourceFolder, cancellation);
            if (compiled.Succeeded)
            {
                compiled = await CompileAsync(call, [.. arguments, OnlyApi], ReferenceOf(output), sourceFolder, cancellation);
            }

            if (!compiled.Succeeded)
            {
                return $"it does not build: {compiled.Explanation}";
            }

            File.Copy(output, Path.Combine(ProgramIn(folder), call.AssemblyFile), overwrite: true);
            File.Copy(
                Path.ChangeExtension(output, ".pdb"), Path.ChangeExtension(Path.Combine(ProgramIn(folder), call.AssemblyFile), ".pdb"),
                overwrite: true);
            if (HashOf(ReferenceOf(output)) != await UnchangedReferenceAsync(call, cancellation))
            {
                references.Add(call.AssemblyFile, ReferenceOf(output));
            }
        }

        return null;
    }

    /// <summary>The project with the innermost folder that contains the file.</summary>
    private CompilerCall? OwnerOf(string file, IReadOnlyList<CompilerCall> calls) => calls
        .Where(call => workspace.PathInTree(file).StartsWith(call.ProjectFolder + Path.DirectorySeparatorChar, StringComparison.Ordinal))
        .MaxBy(static call => call.ProjectFolder.Length);

    /// <summary>The hash of the unchanged reference assembly, compiled in the same way; null if it does not compile.</summary>
    private async Task<string?> UnchangedReferenceAsync(CompilerCall call, CancellationToken cancellation)
    {
        await _referencesGate.WaitAsync(cancellation);
        try
        {
            if (!_unchangedReferences.TryGetValue(call.AssemblyFile, out string? hash))
            {
                string output = Path.Combine(workspace.Folder, "references", call.AssemblyFile);
                IEnumerable<string> arguments = call.With(new Dictionary<string, string?>(), new Dictionary<string, string>());
                ChildResult compiled = await CompileAsync(
                    call, [.. arguments, OnlyApi], output, workspace.PathInTree("none"), cancellation);
                hash = compiled.Succeeded ? HashOf(output) : null;
                _unchangedReferences.Add(call.AssemblyFile, hash);
            }

            return hash;
        }
        finally
        {
            _referencesGate.Release();
        }
    }

    private async Task<ChildResult> CompileAsync(
        CompilerCall call, IEnumerable<string> arguments, string output, string sources, CancellationToken cancellation)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(output)!);

        // Some compiler-generated names contain paths. Mapping the paths makes equal sources produce equal assemblies.
        string[] options =
        [
            // Analyzers take most of the time, and the unchanged code has already passed them.
            "/skipanalyzers+",
            $"/out:\"{output}\"",
            $"/pathmap:\"{Path.GetDirectoryName(output)}=/compiled,{sources}={workspace.PathInTree(string.Empty)}\"",
        ];
        string response = Path.ChangeExtension(output, ".rsp");
        await File.WriteAllLinesAsync(response, [.. arguments, .. options], cancellation);
        return await workspace.CompileAsync(call, response, cancellation);
    }

    private static string ReferenceOf(string output) =>
        Path.Combine(Path.GetDirectoryName(output)!, "reference", Path.GetFileName(output));

    private static string HashOf(string file) =>
        Convert.ToHexString(System.Security.Cryptography.SHA256.HashData(File.ReadAllBytes(file)));

    [GeneratedRegex(@"^(---|\+\+\+) [ab]/(?<file>.+?)\s*$")]
    private static partial Regex FileOfPatch();
}
