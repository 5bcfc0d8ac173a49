// This is the only type that uses YamlDotNet, so the process of a run never loads it. It reads events, because the library's own tree
// neither merges keys nor limits the expansion of aliases.

using SimGraph.Hosting.Model.Syntax;
using SimGraph.Simulation.TextFiles;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace SimGraph.Hosting.Driver.Systems.Compose.Syntax;

/// <summary>Reads the documents of a YAML file, resolves their aliases and merge keys, and interpolates their values.</summary>
internal sealed class YamlReader
{
    private const string MergeKey = "<<";

    private readonly Parser _parser;
    private readonly SourceLine _file;
    private readonly ComposeInput _input;
    private readonly Interpolation _variables;
    private readonly Dictionary<string, (ComposeNode Node, long Cost)> _anchors = new(StringComparer.Ordinal);
    private long _cost;

    private YamlReader(Scanner scanner, SourceLine file, ComposeInput input, Interpolation variables) =>
        (_parser, _file, _input, _variables) = (new Parser(scanner), file, input, variables);

    /// <summary>Returns the documents that are not empty.</summary>
    public static List<ComposeNode> Read(string text, SourceLine file, ComposeInput input, Interpolation variables)
    {
        var scanner = new Scanner(new StringReader(text));
        var reader = new YamlReader(scanner, file, input, variables);
        try
        {
            return reader.ReadDocuments();
        }
        catch (Exception e) when (e is YamlException or InvalidOperationException or ArgumentException)
        {
            // The scanner reports some malformed flow collections without a place, and a tab at the start of an earlier value.
            int number = (int)(e.Message.Contains(" tab", StringComparison.Ordinal) ? scanner.CurrentPosition
                : (e as YamlException)?.Start ?? reader._parser.Current?.End ?? Mark.Empty).Line;
            throw (file with { Number = number }).Error(
                (e is YamlException ? $"invalid YAML: {e.Message}" : "invalid YAML after this line")
                + LookAlikes.HintFor(text.Split('\n').ElementAtOrDefault(number - 1)));
        }
    }

    private List<ComposeNode> ReadDocuments()
    {
        var documents = new List<ComposeNode>();
        _parser.Consume<StreamStart>();
        while (_parser.TryConsume<DocumentStart>(out _))
        {
            documents.Add(ReadValue(string.Empty, depth: 0));
            _parser.Consume<DocumentEnd>();
        }

        return documents.FindAll(static document => !document.IsNull);
    }

    private ComposeNode ReadValue(string key, int depth)
    {
        if (_parser.TryConsume<AnchorAlias>(out AnchorAlias? alias))
        {
            string name = alias.Value.Value;
            (ComposeNode target, long cost) = _anchors.TryGetValue(name, out (ComposeNode, long) anchor) ? anchor
                : throw LineOf(alias).Error($"no anchor &{name} is complete before this line{Spelling.Suggest(name, _anchors.Keys)}");
            Charge(cost, LineOf(alias));
            return depth + HeightOf(target) > ComposeInput.DepthMax ? throw TooDeep(LineOf(alias)) : target with { Key = key };
        }

        long before = _cost;
        NodeEvent start = _parser.Consume<NodeEvent>();
        CheckCharacters(start as Scalar, isKey: false);
        var node = new ComposeNode(LineOf(start), key) { Overrides = start.Tag == "!override" };
        node = depth > ComposeInput.DepthMax ? throw TooDeep(node.Line) : start switch
        {
            Scalar { Style: ScalarStyle.Plain, Value: "" or "~" or "null" or "Null" or "NULL" }
                when start.Tag != "tag:yaml.org,2002:str" => node,
            Scalar scalar => node with
            {
                Text = _variables.Expand(scalar.Value, node.Line),
                IsPlain = scalar is { Style: ScalarStyle.Plain, Tag.IsEmpty: true } && !scalar.Value.Contains('$'),
            },
            SequenceStart => node with { Items = ReadItems(key, depth + 1) },
            _ => node with { Entries = ReadEntries(depth + 1) },
        };
        Charge(ComposeInput.ValueCost + key.Length + (node.Text?.Length ?? 0), node.Line);
        if (start.Tag == "!reset")
        {
            node = new ComposeNode(node.Line, key) { Resets = true };
        }
        else if (start.Tag is { IsEmpty: false, Value: ['!', _, ..] tag } && !node.Overrides)
        {
            throw node.Error($"unknown tag {Spelling.Quote(tag)}{Spelling.Suggest(tag, ["!reset", "!override"])}");
        }

        if (!start.Anchor.IsEmpty)
        {
            _anchors[start.Anchor.Value] = (node, _cost - before);
        }

        return node;
    }

    private List<ComposeNode> ReadItems(string key, int depth)
    {
        var items = new List<ComposeNode>();
        while (!_parser.TryConsume<SequenceEnd>(out _))
        {
            items.Add(ReadValue(key, depth));
        }

        return items.FindAll(static item => !item.Resets);
    }

    private List<ComposeNode> ReadEntries(int depth)
    {
        var entries = new OrderedDictionary<string, ComposeNode>(StringComparer.Ordinal);
        var inherited = new List<ComposeNode>();
        while (!_parser.TryConsume<MappingEnd>(out _))
        {
            SourceLine line = LineOf(_parser.Current!);
            string key = _parser.TryConsume<Scalar>(out Scalar? scalar) ? scalar.Value
                : _parser.Accept<AnchorAlias>(out _) && ReadValue(string.Empty, depth).Text is { } text ? text
                : throw line.Error("a key must be a text; put a value that starts with { or [ in quotes");
            CheckCharacters(scalar, isKey: true);
            if (scalar is { Anchor.IsEmpty: false })
            {
                _anchors[scalar.Anchor.Value] = (new ComposeNode(line, key) { Text = key }, ComposeInput.ValueCost + key.Length);
            }

            ComposeNode value = ReadValue(key, depth) with { Line = line };
            if (scalar is { Value: MergeKey, Style: ScalarStyle.Plain })
            {
                inherited.AddRange((value.Items ?? [value])
                    .SelectMany(source => source.Entries ?? throw value.Expected("an alias of a mapping")));
            }
            else if (!entries.TryAdd(key, value))
            {
                throw line.Error($"the key {Spelling.Quote(key)} is already defined in line {entries[key].Line.Number}");
            }
        }

        inherited.ForEach(entry => entries.TryAdd(entry.Key, entry));
        return [.. entries.Values];
    }

    // YAML takes an invisible character for a letter, so a dash and a no-break space begin a text instead of a list.
    private void CheckCharacters(Scalar? scalar, bool isKey)
    {
        if (scalar is not { Style: ScalarStyle.Plain, Value: var text })
        {
            return;
        }

        foreach ((int i, char letter) in text.Index().Where(static one => LookAlikes.IsInvisible(one.Item)))
        {
            if (isKey || text[..i] is "" or "-" or [.., ':' or ' ' or '\n'] || text[(i + 1)..] is "" or ['#', ..])
            {
                throw LineOf(scalar).Error($"this line has {LookAlikes.NameOf(letter)}; replace it, or put the text in quotes");
            }
        }

        _input.NoteLookAlikes(LineOf(scalar), text);
    }

    private static int HeightOf(ComposeNode node) => (node.Items ?? node.Entries) is [_, ..] children ? 1 + children.Max(HeightOf) : 0;

    private static UsageException TooDeep(SourceLine line) =>
        line.Error($"values are nested more than {ComposeInput.DepthMax} levels deep");

    private void Charge(long cost, SourceLine line)
    {
        _cost += cost;
        _input.Charge(cost, line);
    }

    private SourceLine LineOf(ParsingEvent parsed) => _file with { Number = (int)parsed.Start.Line };
}
