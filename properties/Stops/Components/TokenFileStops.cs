using SimGraph.Http.Access;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Stops;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops the reloading of tokens between and during reads, which fail or find new content, and cannot be cancelled.</summary>
internal sealed class TokenFileStops : DatabaseSubject
{
    private static readonly TimeSpan ReadTime = TimeSpan.FromMilliseconds(500);

    public override string Name => "TokenFile";

    public override TimeSpan Bound => ReadTime;

    public override TimeSpan? PromisedBound => TaskScope.DefaultStopLimit;

    public override string BoundNote => "the limit of its `TaskScope`";

    public override IReadOnlyList<StopFault> Faults => [];

    public override IReadOnlyList<string> States => ["waiting", "reading", "reloaded"];

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform);

    private sealed class Component(IPlatform platform) : SingleUseComponent
    {
        private TokenFile? _file;
        private int _reads;
        private bool _isReading;

        public override string State => (_isReading, _file?.Current.Count) switch
        {
            (true, _) => "reading",
            (_, > 1) => "reloaded",
            _ => "waiting",
        };

        protected override async Task CreateAsync(CancellationToken stopping) =>
            _file = await TokenFile.OpenAsync(platform, "tokens", _ => ReadAsync(), StopLab.Uncancelled);

        protected override Task EndAsync() => _file?.StopAsync() ?? Task.CompletedTask;

        private static string Line(char owner) => $"{owner} read {new string(owner, 64)}\n";

        private async Task<string> ReadAsync()
        {
            if (++_reads == 1)
            {
                return Line('a');
            }

            _isReading = true;
            await platform.Clock.DelayAsync(ReadTime, StopLab.Uncancelled);
            _isReading = false;
            return _reads % 4 == 0 ? throw new IOException("the file is being replaced") : Line('a') + Line('b');
        }
    }
}
