using System.Text.Json;
using SimGraph.Rules.Search.Jobs;
using Xunit;

namespace SimGraph.Tests.Rules.Search;

public sealed class SearchJobJsonTests
{
    [Fact]
    public void A_recorded_job_gets_its_type_from_its_target_and_its_trial()
    {
        const string Trial = """{"Target":2,"Route":"POST /a","Trial":{"Kind":"Overlap","Call":"BEGIN"},"Skipped":[],"Waits":true}""";

        Assert.IsType<ObserveJob>(ReadTwice("""{"Target":null,"Trial":null}"""));
        Assert.IsType<ScreenJob>(ReadTwice("""{"Target":0,"Trial":null}"""));
        ConfirmJob job = Assert.IsType<ConfirmJob>(ReadTwice(Trial));
        Assert.Equal((2, "POST /a", "BEGIN", true), (job.Plan.Target, $"{job.Plan.Route}", job.Trial.Call, job.Waits));
    }

    private static SearchJob? ReadTwice(string json) =>
        JsonSerializer.Deserialize<SearchJob>(JsonSerializer.Serialize(JsonSerializer.Deserialize<SearchJob>(json)));
}
