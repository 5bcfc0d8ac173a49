using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.TextFiles;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Selection;

/// <summary>The values of a <c>.runsettings</c> file by their paths, such as <c>MSTest.Parallelize.Scope</c>.</summary>
internal sealed partial class RunSettings
{
    private const string Variables = "RunConfiguration.EnvironmentVariables.";
    private const string Parameters = "TestRunParameters";

    private readonly SortedDictionary<string, string> _values = new(StringComparer.Ordinal);

    /// <param name="file">The file, or null.</param>
    /// <param name="overrides">Settings in the form that <c>dotnet test</c> takes after <c>--</c>.</param>
    /// <exception cref="UsageException">The file cannot be read, or a setting is malformed.</exception>
    public RunSettings(string? file, IEnumerable<string> overrides)
    {
        IEnumerable<XElement> elements = file is null ? [] : Load(file).Descendants();
        foreach (XElement leaf in elements.Where(static element => !element.HasElements))
        {
            string path = string.Join('.', leaf.AncestorsAndSelf().Reverse().Skip(1).Select(static element => element.Name.LocalName));
            if (path == $"{Parameters}.Parameter")
            {
                _values[$"{Parameters}.{leaf.Attribute("name")?.Value}"] = $"{leaf.Attribute("value")?.Value}";
            }
            else if (path.StartsWith(Variables, StringComparison.Ordinal) || !string.IsNullOrWhiteSpace(leaf.Value))
            {
                _values[path] = leaf.Value.Trim();
            }
        }

        foreach (string text in overrides)
        {
            GroupCollection parts = Override().Match(text) is { Success: true } match ? match.Groups
                : throw new UsageException($"'{text}' is no run setting; write SECTION.NAME=VALUE, such as NUnit.DefaultTimeout=5000");
            _values[$"{parts["section"]}.{parts["name"]}"] = parts["value"].Value;
        }

        if (Filters is [var filter] && new TestFilter(filter).Problem is { } problem)
        {
            throw new UsageException($"the TestCaseFilter of the run settings is malformed: {problem}");
        }
    }

    /// <summary>The filter that the settings have, if any.</summary>
    public IReadOnlyList<string> Filters => _values.GetValueOrDefault("RunConfiguration.TestCaseFilter") is [_, ..] text ? [text] : [];

    /// <summary>The overrides that give a plan of tests its settings again, except the secret ones.</summary>
    public static IEnumerable<string> OverridesOf(HostedPlan plan) => PlanSetting.AllOf(new PlanSecrets([plan]).Conceal(plan))
        .Where(static one => one.Owner == TestPlan.MachineName && !PlanSecrets.Reference.IsMatch(one.Value))
        .Select(static one => $"{(one.IsVariable ? Variables + one.Name : one.Name.TrimStart('-'))}={one.Value}");

    /// <summary>Passes the settings as variables and arguments, so that a recording has them, without the secret ones.</summary>
    public HostedService ApplyTo(HostedService tests) => tests with
    {
        Program = tests.Program with
        {
            Environment = _values.Where(static one => one.Key.StartsWith(Variables, StringComparison.Ordinal))
                .ToDictionary(static one => one.Key[Variables.Length..], static one => one.Value, StringComparer.Ordinal),
            Arguments = [.. _values.Where(static one => ForEngines().IsMatch(one.Key)).Select(static one => $"--{one.Key}={one.Value}")],
        },
    };

    private static XElement Load(string file)
    {
        try
        {
            return XElement.Parse(TextFile.Read(File.ReadAllBytes(file), file)) is { Name.LocalName: "RunSettings" } root ? root
                : throw new XmlException("The root element is not RunSettings.");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or XmlException or ArgumentException)
        {
            throw new UsageException($"the run settings '{file}' cannot be read: {e.Message}", e);
        }
    }

    [GeneratedRegex("""
        ^(?<section>TestRunParameters)\.Parameter\(\s*name\s*=\s*"(?<name>[^"]+)"\s*,\s*value\s*=\s*"(?<value>.*)"\s*\)$
        |^(?<section>TestRunParameters|RunConfiguration\.EnvironmentVariables)\.(?<name>[^=(]+)=(?<value>.*)$
        |^(?<section>\w+)\.(?<name>[A-Za-z_][\w-]*(\.[A-Za-z_][\w-]*)*)=(?<value>.*)$
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline)]
    private static partial Regex Override();

    [GeneratedRegex(
        @"^((TestRunParameters|MSTest|MSTestV2|NUnit|xUnit)\.|RunConfiguration\.DisableParallelization$)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex ForEngines();
}
