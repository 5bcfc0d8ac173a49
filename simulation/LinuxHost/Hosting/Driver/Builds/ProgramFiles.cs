using System.Reflection.PortableExecutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Native.Processes;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>
/// Finds the assembly with <c>Main</c> in whatever <c>dotnet</c> runs: a project, a C# file, a folder, an apphost or a single-file program.
/// Each project is built once. A native program stays as it is, and an image is unpacked.
/// </summary>
/// <param name="progress">Receives a message before each build.</param>
/// <param name="built">The <see cref="Built"/> programs of another instance, which are not built again.</param>
internal sealed class ProgramFiles(Action<string> progress, IReadOnlyDictionary<string, string>? built = null)
{
    public const string Configuration = ".runtimeconfig.json";

    private const string Forms = "pass a .dll, a project, a .cs file, an apphost, a folder with one of them, or a native program";
    private const long ExecutableBytesMax = 1L << 30;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, string> _assemblies = new(built ?? new Dictionary<string, string>(), StringComparer.Ordinal);

    /// <summary>Whether projects run as they were last built.</summary>
    public bool SkipsBuild { get; set; }

    /// <summary>The assembly of each path that has been resolved, and the folder of each image by its digest.</summary>
    public IReadOnlyDictionary<string, string> Built
    {
        get
        {
            lock (_gate)
            {
                return _assemblies.ToDictionary(StringComparer.Ordinal);
            }
        }
    }

    /// <summary>Replaces each program of a plan by its assembly, including those that upgrades and scripts start.</summary>
    /// <exception cref="UsageException">A program cannot be hosted. The message says what to pass instead.</exception>
    public HostedPlan Resolve(HostedPlan plan, CancellationToken cancellation)
    {
        lock (_gate)
        {
            // Such an assembly needs no Main.
            if (plan.ReplacesMain && plan.WorkloadPath() is { } library && !_assemblies.ContainsKey(library))
            {
                _assemblies[library] = File.Exists(library) ? library : throw new UsageException($"{library} does not exist");
            }

            return PlanPaths.Replace(
                plan, path => AssemblyOf(Path.GetFullPath(path), cancellation), Path.GetFullPath, root => FolderOf(root, cancellation));
        }
    }

    /// <summary>Replaces the program in the text form of each command by its assembly.</summary>
    /// <exception cref="UsageException">A program cannot be hosted. The message says what to pass instead.</exception>
    public IReadOnlyList<string> Resolve(IEnumerable<string> commands, CancellationToken cancellation)
    {
        lock (_gate)
        {
            return [.. commands.Select(HostedCommandText.Parse)
                .Select(command => HostedCommandText.Format(command with { Program = AssemblyOf(command.Program, cancellation) }))];
        }
    }

    private string FolderOf(ImageRoot root, CancellationToken cancellation) => _assemblies.GetValueOrDefault(root.Digest)
        ?? (_assemblies[root.Digest] = new ImageFinder(Environment.GetEnvironmentVariable, progress, cancellation).Unpack(root));

    private string AssemblyOf(string path, CancellationToken cancellation)
    {
        if (!_assemblies.TryGetValue(path, out string? assembly))
        {
            try
            {
                _assemblies[path] = assembly = Find(path, cancellation);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException or InvalidOperationException)
            {
                throw new UsageException($"{path} cannot be read: {e.Message}", e);
            }
        }

        return assembly;
    }

    private string Find(string path, CancellationToken cancellation)
    {
        if (Directory.Exists(path))
        {
            return AssemblyOf(OnlyProgramIn(path), cancellation);
        }

        if (!File.Exists(path))
        {
            bool isBuildOutput = path.EndsWith(".dll", StringComparison.Ordinal) && path.Contains("/bin/", StringComparison.Ordinal);
            string remedy = isBuildOutput ? ". Build its project in that configuration first" : string.Empty;
            throw new UsageException($"there is no program {path}{remedy}");
        }

        string extension = Path.GetExtension(path);
        if (SkipsBuild && ProjectBuild.IsProject(path))
        {
            return Find(ProjectBuild.Run(path, cancellation, skipsBuild: true), cancellation);
        }

        if (ProjectBuild.IsProject(path) || extension == ".cs")
        {
            progress($"Building {path}");
            return Checked(ProjectBuild.Run(path, cancellation));
        }

        return extension is ".sln" or ".slnx" ? throw new UsageException($"{path} is a solution; pass one of its projects")
            : HeaderOf(path) is not null ? Checked(path)
            : ProgramOfExecutable(path) is { } contained ? AssemblyOf(contained, cancellation) : path;
    }

    // The order is that of `dotnet run` in a source folder, and then that of a built or published folder.
    private static string OnlyProgramIn(string folder)
    {
        string[] files = [.. Directory.GetFiles(folder).Order(StringComparer.Ordinal)];
        IEnumerable<string>[] kinds =
        [
            files.Where(ProjectBuild.IsProject),
            AssembliesWithConfiguration(folder),
            files.Where(static file => Path.GetExtension(file) == ".cs"),
            files.Where(static file => SingleFileBundle.FindManifest(ReadExecutable(file)) > 0),
        ];
        return kinds.Select(static kind => kind.ToArray()).FirstOrDefault(static kind => kind.Length > 0) switch
        {
            [var only] => only,
            null => throw new UsageException($"there is no program in the folder {folder}; {Forms}"),
            var several => throw new UsageException(
                $"there are several programs in {folder}; pass one of them: {string.Join(", ", several.Select(Path.GetFileName))}"),
        };
    }

    private static IEnumerable<string> AssembliesWithConfiguration(string folder) => Directory.GetFiles(folder, $"*{Configuration}")
        .Order(StringComparer.Ordinal).Select(static file => $"{file[..^Configuration.Length]}.dll").Where(File.Exists);

    /// <summary>Whether a path is a readable executable for Linux that is neither an apphost nor a single-file program.</summary>
    public static bool IsNativeProgram(string path)
    {
        try
        {
            return ReadExecutable(path) is var bytes && ExecutableFile.IsProgram(bytes) && SingleFileBundle.FindManifest(bytes) is not >= 0;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Returns null for a native program.</summary>
    private static string? ProgramOfExecutable(string path)
    {
        byte[] executable = ReadExecutable(path);
        return SingleFileBundle.FindManifest(executable) switch
        {
            > 0 => SingleFileBundle.Extract(path, executable, CacheFiles.FolderOfUser()),

            // An apphost contains the file name of its assembly, also after it has been renamed.
            0 => AssembliesWithConfiguration(Path.GetDirectoryName(path)!)
                .Where(assembly => executable.AsSpan().IndexOf(Encoding.UTF8.GetBytes($"{Path.GetFileName(assembly)}\0")) >= 0)
                .MaxBy(static assembly => assembly.Length)
                ?? throw new UsageException($"the assembly of the apphost {path} is not in its folder; pass the .dll or its project"),
            _ when Path.GetFileName(path) == "dotnet" => throw new UsageException($"leave out {path}, and pass the program itself"),
            _ when ExecutableFile.IsProgram(executable) => null,
            _ when executable is [0x7F, ..] => throw new UsageException($"{path} is native code, but not a program for Linux on x64"),
            _ => throw new UsageException($"{path} is not a .NET program; {Forms}"),
        };
    }

    /// <summary>Returns no bytes unless the file is an executable for Linux or Windows.</summary>
    private static byte[] ReadExecutable(string path)
    {
        using FileStream file = File.OpenRead(path);
        return file is { CanSeek: true, Length: < ExecutableBytesMax } && (file.ReadByte(), file.ReadByte()) is (0x7F, 'E') or ('M', 'Z')
            ? File.ReadAllBytes(path) : [];
    }

    /// <summary>Returns null if the file is not a .NET assembly.</summary>
    internal static CorHeader? HeaderOf(string path)
    {
        try
        {
            using var image = new PEReader(new MemoryStream(ReadExecutable(path)));
            return image.PEHeaders.CorHeader;
        }
        catch (BadImageFormatException)
        {
            return null;
        }
    }

    private static string Checked(string assembly)
    {
        if (HeaderOf(assembly) is not { EntryPointTokenOrRelativeVirtualAddress: not 0 })
        {
            throw new UsageException($"{assembly} is a library without Main; pass a program that uses it");
        }

        foreach ((string? name, string? version, int major) in RuntimeProperties.FrameworksOf(assembly))
        {
            if (name is not (InstalledRuntime.Core or InstalledRuntime.Web) || major > TargetFrameworks.MajorMax)
            {
                throw new UsageException(
                    $"{assembly} needs {name} {version}; pass a console or web program for .NET {TargetFrameworks.MajorMax} or earlier"
                    + (major > TargetFrameworks.MajorMax ? $", or install .NET {major}" : string.Empty));
            }
        }

        return assembly;
    }
}
