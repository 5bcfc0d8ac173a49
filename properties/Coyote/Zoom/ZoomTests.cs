using SimGraph.Coyote.Engine;
using SimGraph.Coyote.Tests.Harness;
using SimGraph.Simulation.Suites.Zoom;
using Xunit;

namespace SimGraph.Coyote.Tests.Zoom;

/// <summary>
/// Replays, on many schedules, the calls that components received in simulation runs. `simgraph zoom` runs this test with its own file.
/// </summary>
public sealed class ZoomTests
{
    [Fact, Slow]
    public void The_calls_of_a_file_are_answered_as_promised()
    {
        ZoomRequest request = ZoomRequest.Read();
        int schedules = 0;
        foreach (ZoomFile file in request.Files)
        {
            ZoomLife[] lives = [.. ZoomLife.Of(file)];
            foreach (ZoomLife life in lives)
            {
                CoyoteOutcome outcome = CoyoteRunner.Search(
                    life.Name, Math.Max(1, request.Schedules / lives.Length), life.Scenario, life.Limits, file.ToText().TrimEnd('\n'));
                schedules += outcome.Schedules;
                if (request.VerdictFile is { } verdict)
                {
                    File.WriteAllText(verdict, new ZoomVerdict(schedules, outcome.TraceFile, outcome.Bug).ToText());
                }

                CoyoteRunner.Check(life.Name, outcome);
            }
        }
    }
}
