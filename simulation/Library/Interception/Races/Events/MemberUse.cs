namespace SimGraph.Simulation.Interception.Races.Events;

/// <summary>What a method does without synchronization.</summary>
/// <param name="Key">Its <see cref="MethodKey"/>.</param>
/// <param name="Use">What it does with its own object.</param>
/// <param name="Calls">The <see cref="FieldPath"/> of each inner object that it uses, and the key of that use.</param>
internal sealed record MemberUse(string Key, ObjectUse Use, (string Path, string Key)[] Calls)
{
    /// <summary>Reads the result of <see cref="ToString"/>, such as "Add/1 0 /items Insert/2".</summary>
    public static MemberUse Parse(string line)
    {
        string[] words = line.Split(' ');
        var calls = new (string, string)[(words.Length / 2) - 1];
        for (int i = 0; i < calls.Length; i++)
        {
            calls[i] = (words[2 + (2 * i)], words[3 + (2 * i)]);
        }

        return new MemberUse(words[0], (ObjectUse)(words[1][0] - '0'), calls);
    }

    public MemberUse Or(MemberUse other) => new(Key, Use > other.Use ? Use : other.Use, [.. Calls.Union(other.Calls)]);

    public override string ToString() => $"{Key} {(int)Use}{string.Concat(Calls.Select(static call => $" {call.Path} {call.Key}"))}";
}
