using System.CommandLine;
using SimGraph.Hosting.Model.Plans;

namespace SimGraph.Soak.Commands.Arguments;

/// <summary>The options that choose the time zone and the culture of hosted programs and tests.</summary>
internal sealed class RegionArguments
{
    public Option<string?> TimeZone { get; } = new("--time-zone")
    {
        Description = "The time zone of all runs, such as UTC or Asia/Tokyo. By default, most seeds have UTC.",
        HelpName = "ZONE",
    };

    public Option<string?> Culture { get; } = new("--culture")
    {
        Description = $"The culture of all runs, such as de-DE. The default is '{RunCalendar.Invariant}', except for some seeds of tests.",
        HelpName = "NAME",
    };

    /// <exception cref="UsageException">A value is invalid.</exception>
    public RunCalendar ApplyTo(RunCalendar calendar, ParseResult parsed) =>
        calendar.In(parsed.GetValue(TimeZone), parsed.GetValue(Culture));
}
