using System.Reflection;
using System.Xml.Linq;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>Every type of <c>system/</c> that starts work has a stop property, or is a part of a component that has one.</summary>
public sealed class StopCoverageTests
{
    private const string PartsFile = "properties/Stops/parts.txt";
    private const string NoComponent = "none";

    [Fact]
    public void Every_type_that_starts_work_has_a_stop_property()
    {
        var system = new CompiledTypes(SystemAssemblies());
        string[] components = [.. ComponentsWithProperty()];
        (string Component, string Part)[] parts = [.. DeclaredParts()];

        string[] problems =
        [
            .. system.Starters.Except(components).Except(parts.Select(static one => one.Part))
                .Select(static type => $"{type} starts work: give it a stop property, or name its component in {PartsFile}"),
            .. parts.Select(static one => one.Component).Except([.. components, NoComponent])
                .Select(static component => $"{PartsFile}: {component} has no stop property"),
            .. parts.Select(static one => one.Part).Except(system.Starters).Select(static part => $"{PartsFile}: {part} starts no work"),
            .. parts.Where(one => one.Component != NoComponent && !system.ReachedFrom(one.Component).Contains(one.Part))
                .Select(static one => $"{PartsFile}: {one.Component} does not use {one.Part}"),
        ];

        Assert.True(problems.Length == 0, string.Join('\n', problems));
    }

    private static IEnumerable<string> SystemAssemblies() =>
        from folder in Directory.GetDirectories(RepositoryFiles.Find("system"))
        from project in Directory.GetFiles(folder, "*.csproj")
        let name = XDocument.Load(project).Descendants("AssemblyName").SingleOrDefault()?.Value
        select BuiltPrograms.Of($"system/{Path.GetFileName(folder)}", name ?? Path.GetFileNameWithoutExtension(project));

    // These are the rows of the theories, so a subject that no test runs does not count.
    private static IEnumerable<string> ComponentsWithProperty()
    {
        Assembly simulated = Assembly.LoadFrom(BuiltPrograms.Of("properties/Stops", "SimGraph.Stops.Tests"));
        return simulated.GetExportedTypes().Append(typeof(HostedStopProperties))
            .Select(static type => type.GetProperty(nameof(HostedStopProperties.Names))?.GetValue(null))
            .OfType<IEnumerable<TheoryDataRow<string>>>()
            .SelectMany(static rows => rows)
            .SelectMany(static row => row.Data.Split(", "));
    }

    private static IEnumerable<(string Component, string Part)> DeclaredParts() =>
        from line in File.ReadLines(RepositoryFiles.Find(PartsFile.Split('/')))
        where !line.StartsWith('#')
        let names = line.Split([": ", ", "], StringSplitOptions.None)
        from part in names.Skip(1)
        select (names[0], part);
}
