using System.Text.Json;
using System.Text.Json.Serialization;
using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Trials;

/// <summary>The form of a trial in recordings: see docs/formats.md.</summary>
internal sealed class RequestTrialJson : JsonConverter<RequestTrial>
{
    /// <exception cref="NotSupportedException">No trial has the recorded name.</exception>
    public override RequestTrial Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        Recorded recorded = JsonSerializer.Deserialize<Recorded>(ref reader, options)!;
        TrialKind kind = recorded switch
        {
            { HasBacklog: true } => new BacklogRestartTrial(),
            { ChecksCache: true, Kind: "Sequence" } => new UndisturbedTrial(),
            { ChecksCache: true, Kind: "Delay" } => new OverlapTrial(),
            _ => TrialKinds.Named(recorded.Kind),
        };
        return new RequestTrial(kind)
        {
            Call = recorded.Call,
            Occurrence = recorded.Occurrence,
            IsBackground = recorded.IsBackground,
            Partner = recorded.Partner,
            Part = recorded.Part,
            FurtherRequest = recorded switch
            {
                { PartnerReads: true } => FurtherRequest.PartnerReads,
                { ChecksCache: true } => FurtherRequest.RequestReads,
                _ => recorded.FurtherRequest,
            },
            SecondSwitch = recorded.SecondSwitch,
            Hold = recorded.Hold,
            Timeout = recorded.Timeout,
            State = recorded.State,
            UsesReplica = recorded.HasReplica,
            IsOfPartner = recorded.IsOfPartner || (recorded.ChecksCache && kind is CallFailureTrial),
        };
    }

    public override void Write(Utf8JsonWriter writer, RequestTrial value, JsonSerializerOptions options)
    {
        bool hasBacklog = value.Kind is BacklogRestartTrial;
        var recorded = new Recorded(hasBacklog ? new RestartTrial().Name : value.Kind.Name)
        {
            Call = value.Call,
            Occurrence = value.Occurrence,
            IsBackground = value.IsBackground,
            Partner = value.Partner,
            Part = value.Part,
            FurtherRequest = value.EndsWithRead ? FurtherRequest.None : value.FurtherRequest,
            ChecksCache = value.EndsWithRead,
            PartnerReads = value.FurtherRequest == FurtherRequest.PartnerReads,
            SecondSwitch = value.SecondSwitch,
            Hold = value.Hold,
            Timeout = value.Timeout,
            State = value.State,
            HasReplica = value.UsesReplica,
            HasBacklog = hasBacklog,
            IsOfPartner = value.IsOfPartner,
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

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool PartnerReads { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsOfPartner { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public CallPosition? SecondSwitch { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public LongHold Hold { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public TimeSpan? Timeout { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public TrialState? State { get; init; }
    }
}
