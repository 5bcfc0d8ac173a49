using System.Text.RegularExpressions;

namespace SimGraph.Rules.HttpFiles;

// Rider has no other way to use a response than JavaScript. Most scripts only copy values, so their assignments are translated into
// templates, and no engine runs inside the simulation. Conditions and all other statements are skipped, which the parser reports.
/// <summary>Reads the assignments of a script, such as <c>client.global.set("auth", "Bearer " + response.body.token)</c>.</summary>
internal sealed partial class HttpScript
{
    /// <summary>The name by which a template refers to the request of its script.</summary>
    public const string OwnRequest = "this request";

    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline;
    private const string Quoted = """ "(\\.|[^"\\\n])*" | '(\\.|[^'\\\n])*' | `[^`]*` """;
    private const string Name = """ \s* ["'](?<name>[^"']+)["'] \s* """;
    private const string Response = $"{OwnRequest}.response";

    // What each variable of the script refers to.
    private readonly Dictionary<string, string?> _locals = [];

    public HttpScript(string code)
    {
        foreach (Match statement in Statement().Matches(Comment().Replace(code, "${text}")))
        {
            IsComplete &= statement.Value.Trim() is var text && (text is [] || TryRead(text));
        }
    }

    public List<ScriptAssignment> Assignments { get; } = [];

    /// <summary>Whether no statement is skipped.</summary>
    public bool IsComplete { get; } = true;

    [GeneratedRegex($@"(?<text>{Quoted}) | //[^\n]* | /\*.*?\*/", Options)]
    private static partial Regex Comment();

    // A line break ends a statement, unless it is next to an operator or within the arguments of a call.
    [GeneratedRegex("(" + Quoted + @" | [(,+=]\s* | \n\s*[).+] | [^;{}\n])+", Options)]
    private static partial Regex Statement();

    [GeneratedRegex($@"^(?<scope>client\.(variables\.)?global | request\.variables)\.set\( {Name} ,(?<value>.*?)\)?$", Options)]
    private static partial Regex Setter();

    [GeneratedRegex(@"^((var|let|const)\s+)? (?<name>\w+) \s* (?<operator>[-+*/]?=) (?<value>.*)", Options)]
    private static partial Regex Declaration();

    [GeneratedRegex($@"({Quoted} | [^+])+", Options)]
    private static partial Regex Term();

    [GeneratedRegex("""^("(?<text>[^"\\]*)" | '(?<text>[^'\\]*)' | (?<text>-?\d+(\.\d+)? | true | false))$""", Options)]
    private static partial Regex Literal();

    [GeneratedRegex($@"^((client\.global | request\.(variables|environment))\.get\({Name}\) | (?<name>\$[\w.]+(\([\d\s,]*\))?))$", Options)]
    private static partial Regex Variable();

    [GeneratedRegex($@"^response\.headers\.valueOf\({Name}\)$", Options)]
    private static partial Regex Header();

    [GeneratedRegex("""^(?<root>response\.body | \w+) (?<path>(\.\w+ | \[(\d+ | "[^"]*" | '[^']*')\])*)$""", Options)]
    private static partial Regex Member();

    private bool TryRead(string statement)
    {
        if (Setter().Match(statement) is { Success: true, Groups: var set })
        {
            bool isGlobal = set["scope"].Value.StartsWith("client", StringComparison.Ordinal);
            Assignments.Add(new(set["name"].Value, TemplateOf(set["value"].Value), isGlobal));
            return Assignments[^1].Template is not null;
        }

        if (Declaration().Match(statement) is not { Success: true, Groups: var declared })
        {
            return statement.Split('(')[0] is "client.log" or "console.log";
        }

        // A part of the response keeps its path, so that its members can be read. Any other value is computed once.
        string name = declared["name"].Value, value = declared["operator"].Value == "=" ? declared["value"].Value.Trim() : string.Empty;
        if (ReferenceOf(value) is { } part && part.StartsWith(Response, StringComparison.Ordinal))
        {
            _locals[name] = part;
            return true;
        }

        Assignments.Add(new($"let {name}", TemplateOf(value), IsGlobal: false));
        _locals[name] = Assignments[^1].Template is null ? null : Assignments[^1].Variable;
        return _locals[name] is not null;
    }

    private string? TemplateOf(string expression)
    {
        string[] terms = [.. Term().Matches(expression).Select(static term => term.Value.Trim())];
        string?[] templates = Array.ConvertAll(terms, TemplateOfTerm);

        // Without a string, a plus sign may add numbers.
        bool isText = terms is [_] || terms.Take(2).Any(static term => term is ['"' or '\'', ..]);
        return isText && !templates.Contains(null) ? string.Concat(templates) : null;
    }

    private string? TemplateOfTerm(string term) => Literal().Match(term) is { Success: true } literal ? literal.Groups["text"].Value
        : ReferenceOf(term) is { } reference ? $"{{{{{reference}}}}}" : null;

    private string? ReferenceOf(string term)
    {
        if (Variable().Match(term) is { Groups: [_, var variable] })
        {
            return variable.Value;
        }

        if (Header().Match(term) is { Groups: [_, var header] })
        {
            return $"{Response}.headers.{header}";
        }

        if (Member().Match(term) is not { Groups: [_, { Value: var root }, { Value: var path }] })
        {
            return null;
        }

        string? start = root == "response.body" ? $"{Response}.body.$" : _locals.GetValueOrDefault(root);
        return start is null ? null : start + path;
    }
}
