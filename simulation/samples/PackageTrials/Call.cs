namespace PackageTrials;

/// <summary>One operation of a worker. The token cancels some calls at a random time.</summary>
internal sealed record Call(int Worker, int Number, CancellationToken Token)
{
    public string Id => $"{Worker}.{Number}";

    /// <summary>A unique payload, sometimes large enough to block its sender.</summary>
    public string Text { get; init; } =
        $"{Worker}.{Number}:{new string((char)('a' + (Number % 26)), Random.Shared.Next(Random.Shared.Next(20) == 0 ? 300_000 : 100))}";
}
