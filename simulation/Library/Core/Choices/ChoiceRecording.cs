namespace SimGraph.Simulation.Choices;

/// <summary>
/// The choices of one run, in order, each with a fingerprint of the request. Stored as two flat lists because a long run makes many
/// choices.
/// </summary>
internal sealed class ChoiceRecording
{
    private readonly List<uint> _values = [];
    private readonly List<ushort> _questions = [];

    /// <summary>Whether the recorded run was scheduled by picks (<see cref="IChoiceSource.Picks"/>) instead of priorities.</summary>
    public bool Picks { get; init; }

    /// <summary>The number of stored choices.</summary>
    public int Count => _values.Count;

    /// <summary>
    /// How many choices the run made after the stored ones. A replay derives them from the seed. 0 in a complete recording.
    /// </summary>
    public long Omitted { get; internal set; }

    /// <summary>Returns the value chosen at a position.</summary>
    public uint ValueAt(int position) => _values[position];

    /// <summary>Returns the fingerprint of the request at a position.</summary>
    public ushort QuestionAt(int position) => _questions[position];

    /// <summary>Appends a choice.</summary>
    public void Add(uint value, ushort question)
    {
        _values.Add(value);
        _questions.Add(question);
    }

    internal static ushort Fingerprint(ChoiceSite site, int machine, ulong ordinal, uint bound) =>
        (ushort)StableHash.Combine(site.Key ^ bound, ((ulong)(uint)machine << 56) ^ ordinal);
}
