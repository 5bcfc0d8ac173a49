using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Cluster.Workloads.Maneuvers;
using SimGraph.Replication;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster;

/// <content>Reports the decisions of one process to the checkers.</content>
internal sealed partial class ClusterNode
{
    private sealed class Observer(ClusterNode node) : IReplicaObserver
    {
        private LogPosition? _flushed;
        private ulong? _ledTerm;

        public bool HasStopped { get; set; }

        public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
        {
            Check();
            node.State = state;
            node._cluster.Elections.Restarted(node.Id, hard);
            node._cluster.Commits.Restarted(node.Id, last, state);
        }

        public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
        {
            Check();
            _ledTerm = role == ConsensusRole.Leader ? term : null;
            node._cluster.Elections.RoleChanged(node.Id, role, term, leader);
            node._world.Trace.Triggers.Report(node.Machine, LogManeuvers.NodeChanged);
        }

        public void MembershipChanged(Membership membership, ulong index)
        {
            Check();
            if (_ledTerm is not null && node._cluster.Memberships.Of(node.Id) is { } before)
            {
                node.BeginsChange?.Invoke(before.Membership, membership);
            }

            if (node.LostFolder == 0 || index > 0)
            {
                // A node that has lost its disk falls back to its initial membership, which must not count.
                node._cluster.Memberships.Follow(node.Id, membership, index);
            }
        }

        public void LogPersisted(LogPosition? start, IReadOnlyList<LogEntry> entries)
        {
            Check();
            node._cluster.Logs.Persisted(node.Id, start, entries);
            node._world.Trace.Triggers.Report(node.Machine, LogManeuvers.NodeChanged);
        }

        public void Acknowledged(LogPosition position, WriteAcknowledgement acknowledgement)
        {
            Check();
            node._cluster.Acknowledgements.Acknowledged(node.Id, position, acknowledgement);
        }

        public void Committed(LogEntry entry)
        {
            Check();
            node._cluster.Commits.Committed(node.Id, entry);
            node._world.Trace.Triggers.Report(node.Machine, LogManeuvers.NodeChanged);
        }

        public void Applied(LogEntry entry, ReplicatedStateMachine state)
        {
            Check();
            node._cluster.Commits.Applied(node.Id, entry, state);
            node._cluster.Model.Applied(node.Id, entry, state);
            if (_ledTerm is { } term)
            {
                node._cluster.AppliedByLeader?.Invoke(term, entry, state);
            }
        }

        public void StateFlushed(LogPosition position)
        {
            Check();
            CheckFlushIsDue(position);
            StateChecks.RequireDurable(node.Machine, node.State!, position);
            node._cluster.Commits.StateFlushed(node.Id, position);
        }

        public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
        {
            Check();
            _flushed = null;
            node.State = state;
            node._cluster.Commits.SnapshotInstalled(node.Id, position, state);
        }

        /// <summary>Only a chance point may cause a flush earlier than the options specify.</summary>
        private void CheckFlushIsDue(LogPosition position)
        {
            if (_flushed is { } before && node.FlushesByEntries && !node._world.Options.ChancePoints
                && position.Index < before.Index + (ulong)node._options.FlushEntries)
            {
                node._world.Fail(
                    ViolationClass.Safety, "state.flushed-too-soon",
                    $"n{node.Id} flushed its state at entry {before.Index} and at {position.Index}, where "
                        + $"{node._options.FlushEntries} entries must lie in between");
            }

            _flushed = position;
        }

        private void Check()
        {
            if (HasStopped)
            {
                node._world.Fail(
                    ViolationClass.Leak, "leak.callback-after-stop",
                    $"n{node.Id} called its observer after StopAsync had returned");
            }
        }
    }
}
