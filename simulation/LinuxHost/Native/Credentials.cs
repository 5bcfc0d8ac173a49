using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native;

/// <summary>The simulated user and groups of a process. The real process belongs to the user of the simulator.</summary>
internal sealed record Credentials(Credentials.Ids User, Credentials.Ids Group)
{
    /// <summary>Those of all programs outside images.</summary>
    public static Credentials Default { get; } = Of(ProgramUser.Id, ProgramUser.Id);

    public IReadOnlyList<int> OtherGroups { get; init; } = [];

    /// <summary>Whether root has asked to stay privileged after a change of its user, until it executes another program.</summary>
    public bool KeepsCapabilities { get; init; }

    public bool IsPrivileged => User.Effective == 0 || KeepsCapabilities;

    public (int User, int Group) Owner => (User.Effective, Group.Effective);

    public static Credentials Of(int user, int group) => new(new Ids(user, user, user), new Ids(group, group, group));

    public Credentials AfterExecuting(NodeStatus program)
    {
        const int SetsUser = 0x800, SetsGroup = 0x400;
        int user = ((program.Mode & SetsUser) != 0 ? program.Owner?.User : null) ?? User.Effective;
        int group = ((program.Mode & SetsGroup) != 0 ? program.Owner?.Group : null) ?? Group.Effective;
        return this with { User = new(User.Real, user, user), Group = new(Group.Real, group, group), KeepsCapabilities = false };
    }

    public bool MayChangeOwner((int User, int Group) old, (int User, int Group) wanted) => IsPrivileged
        || (old.User == User.Effective && wanted.User == old.User
            && (wanted.Group == old.Group || wanted.Group == Group.Effective || OtherGroups.Contains(wanted.Group)));

    internal readonly record struct Ids(int Real, int Effective, int Saved)
    {
        public bool Contains(int id) => id == Real || id == Effective || id == Saved;
    }
}
