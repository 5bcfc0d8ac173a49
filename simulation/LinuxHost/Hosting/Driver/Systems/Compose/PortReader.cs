using System.Globalization;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Reads the <c>ports</c> of a service.</summary>
internal static class PortReader
{
    /// <summary>Returns the TCP ports that have a fixed number on the host.</summary>
    public static PublishedPort[] Read(ComposeNode service) => [.. (service["ports"]?.AsList() ?? []).SelectMany(ReadItem).Distinct()];

    private static IEnumerable<PublishedPort> ReadItem(ComposeNode item)
    {
        (string? published, string? target, string? protocol) = item.Text is { } text ? Split(text)
            : (item["published"]?.AsText(), item["target"]?.AsText(), item["protocol"]?.AsText());
        int[] targets = RangeOf(target, item);
        if (published is null or "" or "0" || protocol?.ToLowerInvariant() is not (null or "tcp"))
        {
            return [];
        }

        // For a single target, an engine takes the first free port of the range.
        int[] ports = RangeOf(published, item);
        return targets.Length == 1 || targets.Length == ports.Length ? ports.Zip(targets, static (port, to) => new PublishedPort(port, to))
            : throw item.Error($"the port ranges {published} and {target} differ in length");
    }

    // The short form is [[ADDRESS:]PUBLISHED:]TARGET[/PROTOCOL].
    private static (string? Published, string? Target, string? Protocol) Split(string text)
    {
        string[] parts = text.Split('/', 2), numbers = parts[0].Split(':');
        return (numbers.ElementAtOrDefault(^2), numbers[^1], parts.ElementAtOrDefault(1));
    }

    private static int[] RangeOf(string? text, ComposeNode item)
    {
        string[] ends = (text ?? string.Empty).Split('-', 2);
        return ushort.TryParse(ends[0], CultureInfo.InvariantCulture, out ushort first) && first > 0
            && ushort.TryParse(ends[^1], CultureInfo.InvariantCulture, out ushort last) && last >= first
            ? [.. Enumerable.Range(first, last - first + 1)]
            : throw item.Error($"{Spelling.Quote(text ?? string.Empty)} is neither a port from 1 to 65535 nor a range of ports");
    }
}
