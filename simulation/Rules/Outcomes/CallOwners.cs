namespace SimGraph.Rules.Outcomes;

/// <summary>The values of <see cref="Calls.ObservedCall.Owner"/> in a trial.</summary>
internal static class CallOwners
{
    public const int Background = 1;
    public const int Request = 2;

    /// <summary>The second copy or the partner.</summary>
    public const int Other = 3;

    /// <summary>The requests that are only listed have this and the following numbers.</summary>
    public const int FirstListed = 4;
}
