using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Jobs;

/// <summary>A recording has a job as one flat object: the members of its plan, and for a confirmation also its own.</summary>
internal sealed class SearchJobJson : JsonConverter<SearchJob>
{
    public override SearchJob Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        JsonElement all = JsonElement.ParseValue(ref reader);
        Members job = all.Deserialize<Members>(options)!;
        if (job.Target is null)
        {
            return new ObserveJob();
        }

        RequestPlan plan = all.Deserialize<RequestPlan>(options)!;
        return job.Trial is null
            ? new ScreenJob(plan) { Skipped = job.Skipped }
            : new ConfirmJob(plan, job.Trial) { Retries = job.Retries, Waits = job.Waits, ReadPeriod = job.ReadPeriod };
    }

    public override void Write(Utf8JsonWriter writer, SearchJob value, JsonSerializerOptions options)
    {
        RequestPlan? plan = (value as RequestJob)?.Plan;
        var job = new Members { Target = plan?.Target, Skipped = (value as ScreenJob)?.Skipped ?? [] };
        if (value is ConfirmJob confirm)
        {
            job = job with { Trial = confirm.Trial, Retries = confirm.Retries, Waits = confirm.Waits, ReadPeriod = confirm.ReadPeriod };
        }

        JsonNode all = JsonSerializer.SerializeToNode(plan ?? new RequestPlan(), options)!;
        foreach ((string name, JsonNode? member) in JsonSerializer.SerializeToNode(job, options)!.AsObject())
        {
            all[name] = member?.DeepClone();
        }

        all.WriteTo(writer, options);
    }

    private sealed record Members
    {
        public int? Target { get; init; }

        public RequestTrial? Trial { get; init; }

        public IReadOnlyList<RequestTrial> Skipped { get; init; } = [];

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool Retries { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool Waits { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public TimeSpan ReadPeriod { get; init; }
    }
}
