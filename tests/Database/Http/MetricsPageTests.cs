using System.Diagnostics.Metrics;
using System.Text;
using SimGraph.Http.Prometheus;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class MetricsPageTests : IDisposable
{
    private readonly Meter _meter = new("SimGraph");
    private readonly MetricsPage _page;

    public MetricsPageTests() => _page = new MetricsPage(_meter);

    public void Dispose()
    {
        _page.Dispose();
        _meter.Dispose();
    }

    [Fact]
    public void Names_include_units_and_legacy_names_are_kept()
    {
        _meter.CreateCounter<long>("bytes.sent", "By").Add(3);
        _meter.CreateObservableGauge("tasks.live", static () => 7, "{task}");
        PrometheusText page = Read();
        Assert.Equal((3, 3), (page.Samples["simgraph_bytes_sent_bytes_total"], page.Samples["simgraph_bytes_sent"]));
        Assert.Equal(("counter", "gauge"), (page.Types["simgraph_bytes_sent_bytes_total"], page.Types["simgraph_tasks_live"]));
        Assert.Equal("counter", page.Types["dotnet_gc_collections_total"]);
        Assert.Equal("gauge", page.Types["system_runtime_dotnet_gc_collections"]);
        Assert.Equal("gauge", page.Types["dotnet_thread_pool_thread_count"]);
        Assert.Equal("gauge", page.Types["dotnet_process_memory_working_set_bytes"]);
    }

    [Fact]
    public void Reads_and_writes_are_separate_and_the_legacy_histogram_combines_them()
    {
        Histogram<double> duration = _meter.CreateHistogram<double>("http.request.duration", "s");
        duration.Record(0.001, new("http.request.method", "GET"), new("http.route", "/nodes"));
        duration.Record(70, new("http.request.method", "POST"), new("http.route", "/nodes"));
        PrometheusText page = Read();
        const string Name = "simgraph_http_request_duration";
        Assert.Equal(1, page.Samples[$$"""{{Name}}_seconds_count{http_request_method="GET",http_route="/nodes"}"""]);
        Assert.Equal(70, page.Samples[$$"""{{Name}}_seconds_sum{http_request_method="POST",http_route="/nodes"}"""]);
        Assert.Equal(2, page.Samples[$$"""{{Name}}_count{http_route="/nodes"}"""]);
        Assert.Equal(1, page.Samples[$$"""{{Name}}_bucket{http_route="/nodes",le="0.001"}"""]);
        Assert.Equal(1, page.Samples[$$"""{{Name}}_bucket{http_route="/nodes",le="65.536"}"""]);
    }

    [Fact]
    public void Counters_persist_and_gauges_show_only_current_values()
    {
        Counter<long> requests = _meter.CreateCounter<long>("requests");
        KeyValuePair<string, object?>[] followers = [new("follower", 2), new("follower", 3)];
        _meter.CreateObservableGauge("lag", () => followers.Select(static follower => new Measurement<long>(5, follower)));
        requests.Add(1);
        Assert.Contains("simgraph_lag{follower=\"3\"}", Read().Samples.Keys);
        followers = followers[..1];
        PrometheusText later = Read();
        Assert.DoesNotContain("simgraph_lag{follower=\"3\"}", later.Samples.Keys);
        Assert.Equal((1, 5), (later.Samples["simgraph_requests_total"], later.Samples["simgraph_lag{follower=\"2\"}"]));
    }

    [Fact]
    public void Label_values_are_escaped()
    {
        _meter.CreateCounter<long>("odd", description: "a\\b\nc").Add(1, new KeyValuePair<string, object?>("a.b", "say \"x\\\n\""));
        Assert.Contains("""simgraph_odd_total{a_b="say \"x\\\n\""}""", Read().Samples.Keys);
    }

    [Fact]
    public void A_failing_instrument_does_not_affect_the_others()
    {
        Func<long> ended = static () => throw new ObjectDisposedException("node");
        _meter.CreateObservableGauge("ended", ended);
        _meter.CreateObservableGauge("alive", static () => 1);
        Assert.Equal(1, Read().Samples["simgraph_alive"]);
    }

    private PrometheusText Read() => PrometheusText.Parse(Encoding.UTF8.GetString(_page.Render().Span));
}
