using Analysis = System.Func<string, string, string[], string>;

using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Knows what the methods of .NET's classes do. Reading their code is slow, so processes share the results in a cache.</summary>
/// <param name="frameworks">The folders of the frameworks; later ones take precedence.</param>
/// <param name="createAnalysis">Is <c>EffectAnalysis.Create</c> of the patcher.</param>
/// <param name="cached">Returns the text that it has for a name, or else that of the function.</param>
internal sealed class FrameworkEffects(
    string[] frameworks, Func<Func<string, string?>, Analysis> createAnalysis, Func<string, Func<string>, string> cached)
{
    private readonly Dictionary<string, MemberUse[]> _tables = [];
    private readonly Dictionary<string, string?> _files = [];

    private Analysis Analyze => field ??= createAnalysis(FileOf);

    public bool Contains(string assembly) => FileOf(assembly) is not null;

    /// <summary>Returns nothing for a type outside the frameworks.</summary>
    /// <param name="assembly">The name of its assembly.</param>
    /// <param name="type">The name of a class.</param>
    /// <param name="overridden">The methods that a subclass of the program has, which report their accesses themselves.</param>
    public MemberUse[] Of(string assembly, string type, string[] overridden)
    {
        string name = $"{assembly} {type} {string.Join(' ', overridden)}";
        if (!_tables.TryGetValue(name, out MemberUse[]? table))
        {
            string text = Contains(assembly) ? cached(name, () => Analyze(assembly, type, overridden)) : string.Empty;
            _tables[name] = table = Array.ConvertAll(text.Split('\n', StringSplitOptions.RemoveEmptyEntries), MemberUse.Parse);
        }

        return table;
    }

    private string? FileOf(string assembly)
    {
        if (!_files.TryGetValue(assembly, out string? file))
        {
            string[] candidates = Array.ConvertAll(frameworks, folder => Path.Join(folder, $"{assembly}.dll"));
            _files[assembly] = file = Array.FindLast(candidates, File.Exists);
        }

        return file;
    }
}
