namespace SimGraph.Soak.Tools.Mutants.Compilation;

/// <summary>One call of the C# compiler, as a build of the project made it.</summary>
/// <param name="ProjectFolder">Where it runs; relative paths begin there.</param>
/// <param name="Compiler">Path of csc.dll.</param>
/// <param name="Arguments">Lines of its response file.</param>
internal sealed record CompilerCall(string ProjectFolder, string Compiler, IReadOnlyList<string> Arguments)
{
    public const string FileEnding = ".call";

    private const string OutputOption = "/out:";
    private const string ReferenceOption = "/reference:";

    // The build passes these on its own command line, or they are given anew for each output.
    private static readonly string[] OptionsLeftOut = ["/noconfig", OutputOption, "/refout:", "/doc:", "/pathmap:"];

    /// <summary>The name of the assembly's file.</summary>
    public string AssemblyFile =>
        Path.GetFileName(Arguments.First(static argument => argument.StartsWith(OutputOption, StringComparison.Ordinal)).Trim('"'));

    /// <summary>The names of the files of all assemblies that it refers to.</summary>
    public IEnumerable<string> References => Arguments.Where(IsReference).Select(static argument => Path.GetFileName(argument.Trim('"')));

    /// <summary>
    /// A project file for the build that writes the calls: it runs after the compiler, in each project. A project that is up to date
    /// is not compiled, and keeps the call that was written before.
    /// </summary>
    public static string Recorder(string folder) =>
        $"""
        <Project>
          <Target Name="RecordCompilerCall" AfterTargets="CoreCompile" Condition="'@(CscCommandLineArgs)' != ''">
            <WriteLinesToFile File="{folder}/$(AssemblyName){FileEnding}" Overwrite="true"
                Lines="$(MSBuildProjectDirectory);$([System.IO.Path]::GetFullPath('$(RoslynTargetsPath)/bincore/csc.dll'));@(CscCommandLineArgs)" />
          </Target>
        </Project>
        """;

    /// <summary>The compiler of the calls in a folder; null if there was none.</summary>
    public static string? FindCompiler(string folder) => !Directory.Exists(folder) ? null
        : Directory.EnumerateFiles(folder, $"*{FileEnding}").SelectMany(static file => File.ReadLines(file).Skip(1)).FirstOrDefault();

    /// <summary>The calls in a folder, each after those of the projects that it refers to.</summary>
    public static IReadOnlyList<CompilerCall> ReadAll(string folder)
    {
        var calls = new SortedDictionary<string, CompilerCall>(StringComparer.Ordinal);
        foreach (string file in Directory.EnumerateFiles(folder, $"*{FileEnding}"))
        {
            string[] lines = File.ReadAllLines(file);
            var call = new CompilerCall(lines[0], lines[1], lines[2..]);
            calls.Add(call.AssemblyFile, call);
        }

        var ordered = new List<CompilerCall>();
        void Add(CompilerCall call)
        {
            if (!ordered.Contains(call))
            {
                call.References.Where(calls.ContainsKey).Select(name => calls[name]).ToList().ForEach(Add);
                ordered.Add(call);
            }
        }

        calls.Values.ToList().ForEach(Add);
        return ordered;
    }

    /// <summary>The arguments for other sources and references. The output options are left out.</summary>
    /// <param name="sources">New places of source files, by their full paths; null for one that is gone.</param>
    /// <param name="references">New places of assemblies, by the names of their files.</param>
    public IEnumerable<string> With(IReadOnlyDictionary<string, string?> sources, IReadOnlyDictionary<string, string> references)
    {
        var unknown = new HashSet<string>(
            sources.Where(static source => source.Value is not null).Select(static source => source.Key), StringComparer.Ordinal);
        foreach (string argument in Arguments.Where(
            static argument => !Array.Exists(OptionsLeftOut, option => argument.StartsWith(option, StringComparison.Ordinal))))
        {
            string path = Path.GetFullPath(argument.Trim('"'), ProjectFolder);
            if (sources.TryGetValue(path, out string? source))
            {
                unknown.Remove(path);
                if (source is not null)
                {
                    yield return Quoted(source);
                }
            }
            else
            {
                yield return IsReference(argument) && references.TryGetValue(Path.GetFileName(argument.Trim('"')), out string? reference)
                    ? ReferenceOption + Quoted(reference)
                    : argument;
            }
        }

        foreach (string added in unknown.Order(StringComparer.Ordinal))
        {
            yield return Quoted(sources[added]!);
        }
    }

    private static bool IsReference(string argument) => argument.StartsWith(ReferenceOption, StringComparison.Ordinal);

    private static string Quoted(string path) => $"\"{path}\"";
}
