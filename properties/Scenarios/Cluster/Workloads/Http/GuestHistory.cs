namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>What the token file of one member has granted to the guest's token, over all processes of that member.</summary>
internal sealed class GuestHistory(ClusterUnderTest cluster)
{
    /// <summary>A revocation must have taken effect when the member has read its file so many more times.</summary>
    private const int ReadsToTakeEffect = 2;

    private readonly List<string> _roles = [];
    private int _reads;

    /// <summary>The roles that the token has had, in order.</summary>
    public IReadOnlyList<string> Roles => _roles;

    /// <summary>The last entry that the guest may have seen through this member; null while its token may be valid.</summary>
    public ulong? LastVisible { get; private set; }

    public void Begin(string role)
    {
        _roles.Add(role);
        (_reads, LastVisible) = (0, null);
    }

    /// <summary>Called at each read of the file.</summary>
    public void Keep()
    {
        if (++_reads == ReadsToTakeEffect && _roles[^1] == HttpTokens.Roles[0])
        {
            LastVisible = cluster.Commits.Newest;
        }
    }
}
