using System.Text.Json;
using System.Text.Json.Serialization;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Trials.Caches;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>The form of a trial in recordings. There, some kinds are written as another kind with flags: see docs/formats.md.</summary>
internal sealed class RequestTrialJson : JsonConverter<RequestTrial>
{
    private static readonly (TrialKind Kind, Recorded Form)[] FormsWithFlags =
    [
        (new ReplicaOverlapTrial(), new("Overlap") { HasReplica = true }),
        (new ReplicaWorkerTrial(), new("Delay") { HasReplica = true }),
        (new BacklogRestartTrial(), new("Restart") { HasBacklog = true }),
        (new WriteAfterReadTrial(), new("Sequence") { ChecksCache = true }),
        (new WriteOnReplicaTrial(), new("Sequence") { ChecksCache = true, HasReplica = true }),
        (new WriteDuringReadTrial(), new("Delay") { ChecksCache = true }),
        (new UnconfirmedWriteTrial(), new("AnswerLost") { ChecksCache = true }),
        (new FailedInvalidationTrial(), new("RequestLost") { ChecksCache = true }),
    ];

    /// <exception cref="NotSupportedException">No trial has the recorded name.</exception>
    public override RequestTrial Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        Recorded recorded = JsonSerializer.Deserialize<Recorded>(ref reader, options)!;
        var form = new Recorded(recorded.Kind)
        {
            HasReplica = recorded.HasReplica,
            HasBacklog = recorded.HasBacklog,
            ChecksCache = recorded.ChecksCache,
        };
        TrialKind kind = Array.Find(FormsWithFlags, one => one.Form == form).Kind ?? TrialKinds.Named(recorded.Kind);
        return new RequestTrial(kind)
        {
            Call = recorded.Call,
            Occurrence = recorded.Occurrence,
            IsBackground = recorded.IsBackground,
            Partner = recorded.Partner,
            Part = recorded.Part,
            FurtherRequest = recorded.FurtherRequest,
        };
    }

    public override void Write(Utf8JsonWriter writer, RequestTrial value, JsonSerializerOptions options)
    {
        Recorded form = Array.Find(FormsWithFlags, one => one.Kind.Name == value.Kind.Name).Form ?? new Recorded(value.Kind.Name);
        Recorded recorded = form with
        {
            Call = value.Call,
            Occurrence = value.Occurrence,
            IsBackground = value.IsBackground,
            Partner = value.Partner,
            Part = value.Part,
            FurtherRequest = value.FurtherRequest,
        };
        JsonSerializer.Serialize(writer, recorded, options);
    }

    private sealed record Recorded(string Kind)
    {
        public string Call { get; init; } = string.Empty;

        public int Occurrence { get; init; }

        public bool IsBackground { get; init; }

        public int? Partner { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public CallPart Part { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public FurtherRequest FurtherRequest { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool HasReplica { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool HasBacklog { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool ChecksCache { get; init; }
    }
}
