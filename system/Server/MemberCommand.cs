using System.CommandLine;

namespace SimGraph.Server;

/// <summary>Shows and changes the membership of a running cluster.</summary>
internal sealed class MemberCommand : Command
{
    /// <summary>Shown by --help.</summary>
    public const string Examples =
        """
        Examples:
          List the members and the leader. Any member can answer.
            simgraph-server member list --from n1:9101
          Add a fourth voter. Start it first, with --advertise and without --member.
            simgraph-server --id 4 --data /var/lib/simgraph --advertise n4:9101
            simgraph-server member add --id 4 --address n4:9101 --promote --from n1:9101
          Remove it again. Stop it afterwards.
            simgraph-server member remove --id 4 --from n1:9101
          Node 3 has lost its disk. Start it with an empty folder, then replace it. Add --address if its address has changed.
            simgraph-server member replace --id 3 --from n1:9101
          Node 3 has kept its data but moved. Start it there with the new addresses in --member, then correct the stored one.
            simgraph-server member move --id 3 --address n9:9101 --from n1:9101

        """;

    public MemberCommand()
        : base("member", "Show and change the members of a running cluster.")
    {
        Subcommands.Add(new MemberListCommand());
        Subcommands.Add(new MemberAddCommand());
        Subcommands.Add(new MemberPromoteCommand());
        Subcommands.Add(new MemberMoveCommand());
        Subcommands.Add(new MemberRemoveCommand());
        Subcommands.Add(new MemberReplaceCommand());
    }
}
