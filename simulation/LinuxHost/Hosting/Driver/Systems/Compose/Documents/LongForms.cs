// Compose has a short and a long form of many keys, and several exceptions to its rules for merging. After this step, each key has one
// form, and the general rules apply: a list with unique items has become a mapping, and a command is marked as overriding.

using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose.Documents;

/// <summary>Converts the keys of a service to their long forms.</summary>
/// <param name="variables">The variables of the project.</param>
internal sealed partial class LongForms(Interpolation variables)
{
    public ComposeNode OfService(ComposeNode service) => Convert(service, entry => entry.Key switch
    {
        "command" or "entrypoint" => OfCommand(entry) with { Overrides = true },
        _ when entry.IsNull => entry,
        "build" => Convert(Wrap(entry, "context"), key => key.Key == "args" ? OfTypedVariables(key) : key),
        "extends" => Wrap(entry, "service"),
        "environment" => OfTypedVariables(entry),
        "env_file" => entry.WithItems(entry.AsList().Select(static file => Wrap(file, "path"))),
        "depends_on" or "networks" when entry.Entries is null => Keyed(entry, static item => item.Entry(item.AsText()).WithEntries()),
        "healthcheck" => Convert(entry, static key => key.Key == "test" ? key with { Overrides = true } : key),
        "volumes" => Keyed(entry, static item => ByTarget(item.Text is null ? item : OfVolume(item), "/")),
        "secrets" or "configs" => Keyed(entry, item => ByTarget(Wrap(item, "source"), entry.Key == "secrets" ? "/run/secrets" : "/")),
        "tmpfs" or "profiles" or "links" => entry.WithItems(entry.AsList()),
        _ => entry,
    });

    /// <summary>A variable without a value takes that of the project. If there is none, it is null, which removes the variable.</summary>
    public ComposeNode OfVariables(ComposeNode node)
    {
        ComposeNode mapping = node.Items is null ? node : Keyed(node, static item => item.Text?.Split('=', 2) is { } parts
            ? item.Entry(parts[0], parts.ElementAtOrDefault(1))
            : throw item.Error($"each item of '{item.Key}' must be NAME=VALUE; put an item that contains ': ' in quotes"));
        return Convert(mapping, entry => !HostedCommandText.IsVariableName(entry.Key)
            ? throw entry.Error($"{Spelling.Quote(entry.Key)} is not a valid name of a variable")
            : entry with { Text = entry.IsNull ? variables[entry.Key] : entry.AsText(), Overrides = true });
    }

    /// <summary>Converts the entries of a mapping, and keeps those that reset a value.</summary>
    public static ComposeNode Convert(ComposeNode mapping, Func<ComposeNode, ComposeNode> convert) => mapping.IsNull ? mapping
        : mapping.Entries is null ? throw mapping.Expected("a mapping")
        : mapping.WithEntries(mapping.Entries.Select(entry => entry.Resets ? entry : convert(entry)));

    public static ComposeNode Wrap(ComposeNode node, string key) => node.Text is null ? node : node.WithEntries(node.Entry(key, node.Text));

    private ComposeNode OfTypedVariables(ComposeNode node) =>
        Convert(OfVariables(node), static entry => entry.IsPlain ? entry with { Text = PlainScalar.Normalize(entry.AsText()) } : entry);

    private static ComposeNode OfCommand(ComposeNode command) => command.Text is null ? command
        : command.WithItems(ShellWords.Split(command.Text, command.Line).Select(word => command.Entry(command.Key, word)));

    private static ComposeNode Keyed(ComposeNode list, Func<ComposeNode, ComposeNode> convert) =>
        list.WithEntries().MergedWith(list.Entry(list.Key).WithEntries(list.AsList().Select(convert)));

    private static ComposeNode ByTarget(ComposeNode mount, string folder)
    {
        ComposeNode target = mount["target"] ?? (mount.Key == "volumes" ? null : mount["source"])
            ?? throw mount.Error($"this item of '{mount.Key}' has no target");
        return mount with { Key = (target.Line with { Folder = folder }).FullPathOf(target.AsText()), Overrides = true };
    }

    private static ComposeNode OfVolume(ComposeNode item)
    {
        Match match = ShortVolume().Match(item.Text!);
        if (!match.Success)
        {
            throw item.Error($"the volume {Spelling.Quote(item.Text!)} is not of the form [SOURCE:]TARGET[:MODE]");
        }

        string source = match.Groups["source"].Value;
        return item.WithEntries(
            item.Entry("type", source is ['.' or '/' or '~' or '\\', ..] or [_, ':', ..] ? "bind" : "volume"),
            item.Entry("source", source.Length == 0 ? null : source),
            item.Entry("target", match.Groups["target"].Value),
            item.Entry("read_only", match.Groups["mode"].Value.Split(',').Contains("ro") ? "true" : "false"));
    }

    // A path may start with a drive letter.
    [GeneratedRegex(@"^(?:(?<source>(?:[A-Za-z]:(?=[\\/]))?[^:]+):)?(?<target>(?:[A-Za-z]:(?=[\\/]))?[^:]+)(?::(?<mode>[\w,]*))?$")]
    private static partial Regex ShortVolume();
}
