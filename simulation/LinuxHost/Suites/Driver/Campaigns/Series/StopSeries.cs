// Limits: a loop is stopped only in its first two rounds. If another object calls the stop of an object, only that outer object is stopped
// early. Only a stop that returns a task is tried before a callback.

using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>Repeats the quiet run of a test, and stops each of its objects at each wait of that object's work.</summary>
internal sealed class StopSeries(SoloSeries origin) : RunSeries(origin.Quiet!.StopMoments.Count)
{
    protected override double Weight => 2;

    protected override bool IsDecided => Failures.Any(static failure => failure.IsError);

    protected override TestRun RunAt(long number) =>
        new([origin.Test], TestRun.QuietSeed) { Stop = origin.Quiet!.StopMoments[(int)number] };

    protected override void Count(TestRun run, TestRunResult result)
    {
        if (result.Stop is not null)
        {
            base.Count(run, result);
        }
    }
}
