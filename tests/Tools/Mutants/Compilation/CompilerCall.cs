namespace SimGraph.Soak.Tools.Mutants.Compilation;

/// <summary>One invocation of the C# compiler, as Directory.Build.targets records it.</summary>
/// <param name="ProjectFolder">The working directory, against which relative paths resolve.</param>
/// <param name="Compiler">Path of csc.dll.</param>
/// <param name="Arguments">Lines of its response file.</param>
internal sealed record CompilerCall(string ProjectFolder, string Compiler, IReadOnlyList<string> Arguments)
{
    private const string OutputOption = "/out:";
    private const string ReferenceOption = "/reference:";

    // The build passes these on its own command line, or they are set separately for each output. A defect may cause warnings.
    private static readonly string[] OptionsLeftOut = ["/noconfig", OutputOption, "/refout:", "/doc:", "/pathmap:", "/warnaserror"];

    public string AssemblyFile =>
        Path.GetFileName(Arguments.First(static argument => argument.StartsWith(OutputOption, StringComparison.Ordinal)).Trim('"'));

    /// <summary>The file names of the referenced assemblies.</summary>
    public IEnumerable<string> References => Arguments.Where(IsReference).Select(static argument => Path.GetFileName(argument.Trim('"')));

    /// <summary>Reads the invocations of those projects that have a Release build, in dependency order.</summary>
    public static IReadOnlyList<CompilerCall> ReadAll(IEnumerable<string> projectFolders)
    {
        var calls = new SortedDictionary<string, CompilerCall>(StringComparer.Ordinal);
        foreach (string folder in projectFolders)
        {
            string file = Path.Combine(folder, "obj", "Release", "net11.0", "compiler.call");
            if (File.Exists(file))
            {
                string[] lines = File.ReadAllLines(file);
                var call = new CompilerCall(folder, lines[0], lines[1..]);
                calls.TryAdd(call.AssemblyFile, call);
            }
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

    /// <summary>Returns the arguments with sources and references replaced, and without the output options.</summary>
    /// <param name="sources">New paths of source files, by their original full paths; null for a deleted file.</param>
    /// <param name="references">New paths of assemblies, by file name.</param>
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
