using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using SimGraph.Simulation.TextFiles;
using Setting = (string Name, string Value);

#pragma warning disable RS0030 // The settings are on the real disk.

namespace SimGraph.Simulation.Trace.Messages;

// Each format is flattened to names such as `Stripe:ApiKey`, as the configuration of .NET does it. A malformed file is read line by line,
// because the error of the application may quote it.
/// <summary>Finds the secrets in a file of settings.</summary>
internal static partial class SettingsFile
{
    private const int BytesMax = 1 << 20;
    private const int SettingsMax = 20_000;
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    private static readonly JsonDocumentOptions Lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <summary>Returns null if the text is malformed. The library has no parser for YAML, and reads it line by line.</summary>
    public delegate IEnumerable<Setting>? Reader(string text);

    [GeneratedRegex("""
        ^[ \t]*\[(?<section>[^\]\n]+)\]
        |(^|(?<=[{,]))[ \t]*[@"]?(?<name>[\w.:-]+)"?[ \t]*[=:][ \t]*(?!\{)("(?<value>[^"\n]*)"|'(?<value>[^'\n]*)'|(?<value>\S.*))
        """, Options | RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Line { get; }

    // The variables and the headers of an .http file. Its bodies are test data.
    [GeneratedRegex(@"^(@(?<name>[\w.-]+)[ \t]*=|(?<name>[\w-]+):)(?<value>[^{\n]+)$", Options | RegexOptions.Multiline)]
    private static partial Regex HttpLine { get; }

    [GeneratedRegex("(secrets|passwords|api_?keys):[^:]+$", Options)]
    private static partial Regex MemberOfSecrets { get; }

    [GeneratedRegex("keys?:|salt|pepper|webhook|dsn$", Options)]
    private static partial Regex Confidential { get; }

    [GeneratedRegex("^[a-z_.:-]{1,23}$", Options)]
    private static partial Regex Identifier { get; }

    /// <summary>Returns nothing if the file cannot be read.</summary>
    public static IEnumerable<string> SecretsIn(string path, Reader? readYaml)
    {
        try
        {
            // A device or a pipe has no length, and might never end.
            var file = new FileInfo(path);
            file = file.LinkTarget is null ? file : (FileInfo)file.ResolveLinkTarget(returnFinalTarget: true)!;
            return file is { Exists: true, Length: > 0 and <= BytesMax }
                ? SecretsIn(Path.GetFileName(path), TextOf(path), readYaml)
                : [];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    // A file in another encoding has secrets too.
    private static string TextOf(string path) => string.Join('\n', TextFile.Split(File.ReadAllText(path)));

    private static IEnumerable<string> SecretsIn(string file, string text, Reader? readYaml)
    {
        bool isPrivate = file is "http-client.private.env.json" or "http-client.env.json.user" or "secrets.json";
        return Read(file, text, readYaml).SelectMany(setting => SecretsOf(setting, isPrivate));
    }

    public static IEnumerable<string> SecretsOf(Setting setting, bool isPrivate = false)
    {
        // In an array or a wrapper, as in `ApiKey:Value`, the name of the section counts.
        (string name, string value) = (setting.Name, setting.Value.Trim());
        name = name.EndsWith(":value", StringComparison.OrdinalIgnoreCase) ? name[..name.LastIndexOf(':')] : name;
        name = MemberOfSecrets.IsMatch(name) ? $"{name}:secret" : name;

        // A setting such as `LookupKey` often names a column or a header.
        bool isIdentifier = !Secrets.AreMentionedIn(name) && Identifier.IsMatch(value);
        IEnumerable<string> named = isIdentifier ? [] : SecretValues.In(name, value);

        // A section such as `Auth` also has issuers and addresses, so only its random parts are secret.
        bool isSuspect = isPrivate || Secrets.AreMentionedIn(name) || Confidential.IsMatch(name);
        bool isUrl = value.Contains("://", StringComparison.Ordinal);
        string[] parts = !isSuspect ? [] : isUrl ? value.Split(['/', '?', '&', '=', '@', ':', '.']) : value.Split(' ', ';');
        return named.Concat(parts.Where(static part => SecretSearch.LooksRandom(part)));
    }

    private static Setting[] Read(string file, string text, Reader? readYaml)
    {
        try
        {
            IEnumerable<Setting> settings = (Path.GetExtension(file), text.TrimStart()) switch
            {
                (_, ['<', ..] xml) => InXml(XElement.Parse(xml)),
                (".json" or ".jsonc" or ".user", _) when JsonElement.Parse(text, Lenient) is var json =>
                    json.ValueKind == JsonValueKind.Object ? InJson(json, string.Empty) : [],
                (".yaml" or ".yml", _) when readYaml?.Invoke(text) is { } yaml => yaml,
                (".http" or ".rest", _) => InLines(text, HttpLine),
                _ when SettingsPaths.IsDotEnv(file) => DotEnv.Read(text),
                _ when SettingsPaths.IsSingleSecret(file) => [(file.Replace(".txt", null, StringComparison.Ordinal), text)],
                _ => InLines(text, Line),
            };
            return [.. settings.Take(SettingsMax)];
        }
        catch (Exception exception) when (exception is XmlException or InvalidOperationException or ArgumentException or JsonException)
        {
            return [.. InLines(text, Line)];
        }
    }

    private static IEnumerable<Setting> InJson(JsonElement json, string name) => json.ValueKind switch
    {
        JsonValueKind.Object => InMembers([.. json.EnumerateObject()], name),
        JsonValueKind.Array => json.EnumerateArray().SelectMany(item => InJson(item, name)),
        _ => [(name, json.ToString())],
    };

    // In { "Key": "ApiKey", "Value": "…" }, one member names the other.
    private static IEnumerable<Setting> InMembers(JsonProperty[] members, string name) =>
        members is [var label, var value] && IsLabel(label.Name) && value.Name is "Value" or "value"
            ? InJson(value.Value, $"{name}:{label.Value}")
            : members.SelectMany(member => InJson(member.Value, $"{name}:{member.Name}"));

    private static bool IsLabel(string name) => name is "key" or "Key" or "name" or "Name";

    // The compiler's file of documentation has elements such as <param name="password">.
    private static IEnumerable<Setting> InXml(XElement root) => root.Name == "doc" ? [] : root.DescendantsAndSelf().SelectMany(InElement);

    private static IEnumerable<Setting> InElement(XElement element)
    {
        bool hasValue = !element.IsEmpty || element.Attributes().Any(static one => one.Name.LocalName is "value" or "Value");
        XAttribute? label = element.Attributes().FirstOrDefault(one => hasValue && IsLabel(one.Name.LocalName));
        string name = $"{element.Parent?.Name.LocalName}:{label?.Value ?? element.Name.LocalName}";
        return element.Attributes().Where(one => one != label).Select(one => ($"{name}:{one.Name.LocalName}", one.Value))
            .Append((name, element.HasElements ? string.Empty : element.Value));
    }

    private static IEnumerable<Setting> InLines(string text, Regex line)
    {
        string section = string.Empty;
        foreach (GroupCollection parts in line.Matches(text).Select(static match => match.Groups))
        {
            section = parts["section"].Success ? parts["section"].Value : section;
            yield return ($"{section}:{parts["name"]}", parts["value"].Value);
        }
    }
}
