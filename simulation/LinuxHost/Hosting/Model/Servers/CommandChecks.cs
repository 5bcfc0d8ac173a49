using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Images;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>Health checks that run a command, with the defaults of Docker.</summary>
internal static class CommandChecks
{
    public static HealthCheck Defaults =>
        new(string.Empty) { Interval = TimeSpan.FromSeconds(30), Timeout = TimeSpan.FromSeconds(30), StartPeriod = TimeSpan.Zero };

    /// <summary>Returns null if there is no check.</summary>
    /// <param name="test">Starts with <c>CMD</c>, <c>CMD-SHELL</c> or <c>NONE</c>; empty for the inherited command.</param>
    /// <param name="inherited">The check of the image, whose times apply.</param>
    public static HealthCheck? Of(string[] test, HealthCheck? inherited)
    {
        string text = string.Join(' ', test.Skip(1));
        HealthCheck times = inherited ?? Defaults;
        return test switch
        {
            [] => inherited,
            ["CMD", _, ..] => times with { Address = text, Command = test[1..] },
            ["CMD-SHELL", _, ..] => times with { Address = text, Command = ["/bin/sh", "-c", .. test[1..]] },
            _ => null,
        };
    }

    /// <summary>Reads the member <c>Healthcheck</c> of an image or a container, in which 0 selects the inherited value.</summary>
    public static HealthCheck? Read(JsonNode? json, HealthCheck? inherited) =>
        Of((json?["Test"]).Texts(), inherited) is not { } check ? null : check with
        {
            Interval = DurationOf(json?["Interval"]) ?? check.Interval,
            Timeout = DurationOf(json?["Timeout"]) ?? check.Timeout,
            StartPeriod = DurationOf(json?["StartPeriod"]) ?? check.StartPeriod,
            Retries = (int?)json?["Retries"] is > 0 and int retries ? retries : check.Retries,
        };

    private static TimeSpan? DurationOf(JsonNode? nanoseconds) =>
        (long?)nanoseconds is > 0 and long value ? TimeSpan.FromTicks(value / TimeSpan.NanosecondsPerTick) : null;
}
