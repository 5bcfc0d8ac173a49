using System.Text;
using System.Text.RegularExpressions;
using SimGraph;

namespace SimGraph.Rules.HttpFiles;

// A variable is either a template, which the user has written and which may refer to others, or data from a response or a script. Only
// data is escaped, according to its position in a URL or a form, so one variable can appear in several spellings in one request. That is
// why a request remembers the random values within its variables, and not their whole texts.
/// <summary>Replaces the <c>{{variables}}</c> of requests. It remembers the responses to which they can refer.</summary>
internal sealed partial class HttpVariables(IWebApplication application, string? environment)
{
    // Variables can be defined by each other, in a circle or so that each doubles the length.
    private const int DepthMax = 16, ReplacementsMax = 10_000, LengthMax = 8 << 20;

    private readonly SystemVariables _system = new(application);
    private readonly HttpEnvironment _environment = new(application, environment);

    // Null stands for a request that has not been sent, and for a value that a script could not compute.
    private Dictionary<string, Exchange?> _exchanges = [];
    private Dictionary<string, string?> _globals = [];
    private RequestScope _request = new(new HttpFile(string.Empty), Line: 0);

    private enum Context
    {
        Text,
        Url,
        Form,
        Script,
    }

    /// <summary>The names in the current request that nothing defines. They are sent as they are written.</summary>
    public IEnumerable<string> Undefined => _request.Undefined.Distinct();

    [GeneratedRegex(@"\{\{([^{}]+)\}\}")]
    private static partial Regex Reference();

    [GeneratedRegex(@"^[^.]+\.(?:(?:request|response)\.(?:body|headers)|row\.|mail\.)")]
    private static partial Regex PartOfRequest();

    /// <summary>Call it before the texts of each request.</summary>
    public void MoveTo(HttpFile file, HttpEntry entry)
    {
        _request = new RequestScope(file, entry.Line);
        if (entry.Name is { } name)
        {
            _exchanges.TryAdd(name, null);
        }

        Assign(entry.Preparations);
    }

    /// <summary>Takes over what another instance remembers.</summary>
    public void Continue(HttpVariables earlier) =>
        (_exchanges, _globals, _system.Draws) = (new(earlier._exchanges), new(earlier._globals), earlier._system.Draws);

    public void Remember(HttpEntry entry, Exchange exchange)
    {
        _exchanges[exchange.Name] = _exchanges[entry.Name ?? exchange.Name] = _exchanges[HttpScript.OwnRequest] = exchange;
        Assign(entry.Assignments);
    }

    /// <exception cref="UsageException">A variable has no value.</exception>
    public string Replace(string text) => Replace(text, Context.Text);

    /// <summary>Also escapes the values of earlier responses.</summary>
    /// <exception cref="UsageException">A variable has no value.</exception>
    public string ReplaceInForm(string form) => Replace(form, Context.Form);

    /// <summary>Also escapes the values of earlier responses. The variable of the host needs no value, since no host is used.</summary>
    /// <exception cref="UsageException">Another variable has no value.</exception>
    public string ReplaceInUrl(string url) => Replace(url, Context.Url);

    private static bool Is(string word, string name) => word.Equals(name, StringComparison.OrdinalIgnoreCase);

    private static string Escape(string data, StringBuilder before, Context context, Exchange? source = null) => context switch
    {
        Context.Url when before.Length == 0 && source is not null => UrlValues.Resolve(data, source.Request.Path),
        Context.Url => UrlValues.InUrl(data, before.ToString()),
        Context.Form => UrlValues.InForm(data, before.ToString()),
        _ => data,
    };

    private void Assign(IEnumerable<ScriptAssignment> assignments)
    {
        foreach ((string variable, string? template, bool isGlobal) in assignments)
        {
            Dictionary<string, string?> values = isGlobal ? _globals : _request.Locals;
            try
            {
                values[variable] = template is null ? null : Replace(template, Context.Script);
            }
            catch (UsageException)
            {
                // A refused login keeps the token of an earlier one. Otherwise the request that needs the value reports it.
                values.TryAdd(variable, null);
            }
        }
    }

    private string Replace(string text, Context context)
    {
        var result = new StringBuilder();
        Expand(result, text, context, owner: null, depth: 0);
        return result.ToString();
    }

    private void Expand(StringBuilder result, string template, Context context, string? owner, int depth)
    {
        int end = 0;
        foreach (Match match in Reference().Matches(template))
        {
            string name = match.Groups[1].Value.Trim();
            if (depth > DepthMax || ++_request.Replacements > ReplacementsMax || _request.Length > LengthMax)
            {
                throw new UsageException($"the variable '{name}' refers to itself, or grows too large");
            }

            int start = result.Append(template, end, match.Index - end).Length;
            end = match.Index + match.Length;
            StringBuilder target = name is ['%', ..] ? new() : result;
            string? site = owner is null ? null : $"{owner} {match.Index}";
            if (!TryAppend(target, name.TrimStart('%'), target == result ? context : Context.Text, site, depth))
            {
                bool isHost = context == Context.Url && start == 0;
                result.Append(!isHost ? Keep(match, context) : template.AsSpan(end) is [':', ..] ? "localhost" : "/");
            }
            else if (target != result)
            {
                result.Append(Uri.EscapeDataString(target.ToString()));
            }

            _request.Length += result.Length - start;
        }

        result.Append(template.AsSpan(end));
    }

    private string Keep(Match undefined, Context context)
    {
        if (context == Context.Script)
        {
            throw new UsageException($"{undefined.Value} is not defined");
        }

        _request.Undefined.Add(undefined.Value);
        return undefined.Value;
    }

    private bool TryAppend(StringBuilder result, string name, Context context, string? site, int depth)
    {
        bool isOfScript = _request.Locals.TryGetValue(name, out string? assigned) || _globals.TryGetValue(name, out assigned);
        if (assigned is not null)
        {
            result.Append(Escape(assigned, result, context));
        }
        else if (DefinitionOf(name) is { } definition)
        {
            Expand(result, definition, context, name, depth + 1);
        }
        else if (isOfScript)
        {
            throw new UsageException($"a script sets '{name}', but is not supported or has found no value");
        }
        else if (name is ['$', ..])
        {
            bool isHost = context == Context.Url && result.Length == 0;
            result.Append(SystemValueOf(name, site)
                ?? (isHost ? "localhost" : throw new UsageException($"{{{{{name}}}}} is not supported, or has no value")));
        }
        else if (name.Split('.', 2) is [var request, var part] && (_exchanges.ContainsKey(request) || PartOfRequest().IsMatch(name)))
        {
            Exchange earlier = _exchanges.GetValueOrDefault(request)
                ?? throw new UsageException($"no request with the name '{request}' has been sent before");
            string value = earlier.Find(part) ?? throw new UsageException($"'{request}' got {earlier.Status}, and has no {part}");
            result.Append(Escape(value, result, context, earlier));
        }
        else
        {
            return false;
        }

        return true;
    }

    // With `@id = {{$guid}}`, each {{id}} of a request has the same value, whereas each {{$guid}} in the request itself has its own.
    private string? SystemValueOf(string expression, string? site) => site is null
        ? _system.Evaluate(expression)
        : _request.Drawn[site] = _request.Drawn.GetValueOrDefault(site) ?? _system.Evaluate(expression);

    private string? DefinitionOf(string name) => name.Split(' ', StringSplitOptions.RemoveEmptyEntries) switch
    {
        [var word, var variable] when Is(word, "$dotenv") => _environment.FindInDotEnv(_request.File, NameOf(variable)),
        [var word, var variable] when Is(word, "$processEnv") => application.VariableOf(NameOf(variable)),
        [HttpEnvironment.Shared, var variable] => _environment.Find(_request.File, variable, HttpEnvironment.Shared),
        [['$', ..], ..] => null,
        _ when PartOfRequest().IsMatch(name) => null,
        _ => _request.File.VariableAt(_request.Line, name) ?? _environment.Find(_request.File, name),
    };

    // In {{$processEnv %key}}, the environment of the editor has the name of the variable.
    private string NameOf(string variable) => variable is ['%', .. var key] ? _environment.Find(_request.File, key) ?? key : variable;

    private sealed record RequestScope(HttpFile File, int Line)
    {
        public Dictionary<string, string?> Locals { get; } = [];

        public Dictionary<string, string?> Drawn { get; } = [];

        public List<string> Undefined { get; } = [];

        public int Replacements { get; set; }

        public long Length { get; set; }
    }
}
