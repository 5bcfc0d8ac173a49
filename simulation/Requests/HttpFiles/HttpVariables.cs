using System.Text.RegularExpressions;
using SimGraph;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.HttpFiles;

/// <summary>Replaces the <c>{{variables}}</c> of requests. It remembers the answers to which they can refer.</summary>
internal sealed partial class HttpVariables(IWebApplication application, string? environment)
{
    // Variables can be defined by each other, in a circle or so that each doubles the length.
    private const int DepthMax = 16, ReplacementsMax = 10_000, LengthMax = 8 << 20;

    private readonly SystemVariables _system = new(application);
    private readonly HttpEnvironment _environment = new(application, environment);
    private readonly Dictionary<string, Exchange> _exchanges = [];
    private readonly Dictionary<string, string> _assigned = [];
    private (HttpFile File, int Line) _place;
    private (int Count, long Length) _replaced;

    [GeneratedRegex(@"\{\{([^{}]+)\}\}")]
    private static partial Regex Reference { get; }

    /// <summary>Call it before the texts of each request.</summary>
    public void MoveTo(HttpFile file, int line) => (_place, _replaced) = ((file, line), default);

    public void Remember(HttpEntry entry, Exchange exchange)
    {
        _exchanges[exchange.Name] = _exchanges[entry.Name ?? exchange.Name] = exchange;
        foreach ((string variable, string part) in entry.Assignments)
        {
            if (exchange.Find(part) is { } value)
            {
                _assigned[variable] = value;
            }
        }
    }

    /// <exception cref="UsageException">A variable has no value.</exception>
    public string Replace(string text) => Replace(text, isUrl: false, depth: 0);

    /// <summary>Also escapes the values of earlier answers. The variable of the host needs no value, since no host is used.</summary>
    /// <exception cref="UsageException">Another variable has no value.</exception>
    public string ReplaceInUrl(string url)
    {
        if (Reference.Match(url) is { Index: 0, Groups: [var whole, { Value: var name }] }
            && !name.Contains(".response.", StringComparison.Ordinal) && DefinitionOf(name.Trim()) is null)
        {
            string rest = url[whole.Length..];
            url = rest is [':', ..] ? $"localhost{rest}" : $"/{rest}";
        }

        return Replace(url, isUrl: true, depth: 0);
    }

    private string Replace(string text, bool isUrl, int depth) => Reference.Replace(text, match =>
    {
        string name = match.Groups[1].Value.Trim();
        if (depth > DepthMax || ++_replaced.Count > ReplacementsMax || _replaced.Length > LengthMax)
        {
            throw new UsageException($"the variable '{name}' refers to itself, or grows too large");
        }

        string value = name is ['%', .. var raw] ? Uri.EscapeDataString(Evaluate(raw, isUrl: false, depth)) : Evaluate(name, isUrl, depth);
        _replaced.Length += value.Length;
        return value;
    });

    private string Evaluate(string name, bool isUrl, int depth)
    {
        if (DefinitionOf(name) is { } definition)
        {
            return Replace(definition, isUrl, depth + 1);
        }

        if (name is ['$', ..])
        {
            return _system.Evaluate(name);
        }

        if (name.Split('.', 2) is not [var request, var part] || !_exchanges.TryGetValue(request, out Exchange? earlier))
        {
            throw new UsageException($"'{name}' is neither a variable nor a part of an earlier request");
        }

        string value = earlier.Find(part) ?? throw new UsageException($"'{request}' got {earlier.Status}, and has no {part}");
        bool isLink = value is ['/', ..] || value.Contains("://", StringComparison.Ordinal);
        return isUrl && !isLink ? Uri.EscapeDataString(value) : value;
    }

    private string? DefinitionOf(string name) => name.Split(' ', StringSplitOptions.RemoveEmptyEntries) switch
    {
        ["$dotenv", var variable] => _environment.FindInDotEnv(_place.File, variable),
        [['$', ..], ..] => null,
        _ when name.Split('.') is [var request, _, ..] && _exchanges.ContainsKey(request) => null,
        _ => _assigned.GetValueOrDefault(name) ?? _place.File.VariableAt(_place.Line, name) ?? _environment.Find(_place.File, name),
    };
}
