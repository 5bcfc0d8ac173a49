using System.Runtime.InteropServices;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Faults;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Effects;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Interception.Races.Events;
using Xunit;

namespace SimGraph.Tests.Hosting.Limits;

/// <summary>Exceeds the limits of the race detector, with scripted accesses.</summary>
public sealed class RaceLimitTests
{
    private static readonly string Site = SiteAt(line: 1);

    [Fact]
    public void Races() => AssertLimit(CheckLimits.Races, static (detector, count) =>
    {
        (Actor one, Actor other) = (Start(detector), Start(detector));
        for (int field = 0; field < count; field++)
        {
            detector.OnAccess(one, owner: null, field, MemoryEvent.Write, SiteAt(field));
            detector.OnAccess(other, owner: null, field, MemoryEvent.Write, SiteAt(field));
        }
    });

    [Fact]
    public void Races_that_every_process_finds_count_once() => LimitAssert.BeginsAboveMax(CheckLimits.Races, static count =>
    {
        var log = new RaceLog(new HostedPlan());
        List<CoverageGap> gaps = [];
        foreach (string machine in new[] { "first", "second" })
        {
            for (int line = 0; line < count; line++)
            {
                var access = new RacingAccess($"used `a` at A.cs:{line}", "A.Run", Writes: true, "thread", [], string.Empty);
                log.Add(new DetectedRace("A.a", default, access, access), machine, TimeSpan.Zero, gaps.Add);
            }
        }

        return gaps;
    });

    [Fact]
    public void Elements_of_a_shared_array() => AssertLimit(CheckLimits.ArrayElements, static (detector, count) =>
    {
        int[] array = new int[count];
        ReadAll(detector, array, count);
        detector.OnAccess(Start(detector), array, count - 1, MemoryEvent.Write, Site);
    });

    [Fact]
    public void Ranges_of_a_shared_array() => AssertLimit(CheckLimits.ArrayRanges, static (detector, count) =>
    {
        byte[] array = new byte[count];
        for (int index = 0; index < count; index++)
        {
            detector.OnRange(Start(detector), array, new ArrayRange(index, index + 1), MemoryEvent.Write, Site);
        }
    });

    [Fact]
    public void A_large_array_that_is_handed_on_or_only_read_leaves_no_gap() => Assert.Empty(GapsOf(static detector =>
    {
        int[] array = new int[5_000];
        Actor[] readers = [ReadAll(detector, array, array.Length), ReadAll(detector, array, array.Length)];
        detector.OnAccess(After(detector, readers), array, array.Length - 1, MemoryEvent.Write, Site);
    }));

    [Fact]
    public void A_write_that_awaits_all_its_readers_leaves_no_gap() => Assert.Empty(GapsOf(static detector =>
    {
        Actor[] readers = [.. Enumerable.Range(0, 20).Select(_ => ReadAll(detector, owner: null, count: 1))];
        detector.OnAccess(After(detector, readers), owner: null, offset: 0, MemoryEvent.Write, Site);
    }));

    [Fact]
    public void Bytes_of_a_struct() => AssertLimit(CheckLimits.StructBytes, static (detector, size) =>
        detector.OnAccess(Start(detector), owner: null, offset: 0, MemoryEvent.Write, Site, size));

    [Fact]
    public void Locations() => AssertLimit(CheckLimits.Locations, static (detector, count) => ReadAll(detector, owner: null, count));

    [Fact]
    public void Reads_before_a_write() => AssertLimit(CheckLimits.ConcurrentReads, static (detector, count) =>
    {
        for (int reader = 0; reader < count; reader++)
        {
            ReadAll(detector, owner: null, count: 1);
        }

        detector.OnAccess(Start(detector), owner: null, offset: 0, MemoryEvent.Write, Site);
    });

    [Fact]
    public void Unordered_tasks() => AssertLimit(CheckLimits.UnorderedTasks, static (detector, count) =>
    {
        for (int task = 0; task < count; task++)
        {
            detector.End(ReadAll(detector, new object(), count: 1));
        }
    });

    [Fact]
    public void Nested_locks() => AssertLimit(CheckLimits.HeldLocks, static (detector, count) => Nest(detector, Start(detector), count));

    [Fact]
    public void Pairs_of_locks() => AssertLimit(CheckLimits.LockPairs, static (detector, count) =>
    {
        Actor actor = Start(detector);
        actor.Locks = ["outer"];
        for (int pair = 0; pair < count; pair++)
        {
            detector.OnLockRequest(actor, new object(), Site);
        }
    });

    [Fact]
    public void Views_of_a_collection() => AssertLimit(CheckLimits.CollectionViews, static (detector, count) =>
    {
        IList<int> view = new List<int>();
        for (int depth = 0; depth < count; depth++)
        {
            view = view.AsReadOnly();
        }

        detector.OnCall(Start(detector), view, MemoryEvent.ReadObject, Site);
    });

    [Fact]
    public void Locations_of_a_request() => LimitAssert.BeginsAboveMax(CheckLimits.SharedLocations, static count =>
    {
        List<CoverageGap> gaps = [];
        var shared = new SharedLocations(gaps.Add);
        var owner = new Shadow();
        for (int offset = 0; offset < count; offset++)
        {
            shared.Add(new PendingAccess(Owner: null, (owner, offset), MemoryEvent.Read, Site), copy: 1);
        }

        return gaps;
    });

    [Fact]
    public void Characters_of_the_sites_of_an_assembly()
    {
        string[] sites = SitesOfReads(fieldName: new string('a', CheckLimits.SiteCharacters.Max / 10), reads: 7);

        Assert.Empty(GapsAt(sites[0]));
        Assert.Equal([CheckLimits.SiteCharacters.Gap], GapsAt(sites[^1]).Distinct());

        static List<CoverageGap> GapsAt(string site) =>
            GapsOf(detector => detector.OnAccess(Start(detector), owner: null, offset: 0, MemoryEvent.Read, site));
    }

    [Fact]
    public void A_trial_that_reports_no_races_has_no_gap_of_the_detector() => Assert.Empty(GapsOf(static detector =>
    {
        detector.NeedsGuide = true;
        Nest(detector, Start(detector), CheckLimits.HeldLocks.Max + 1);
    }));

    private static void AssertLimit(CheckLimit limit, Action<RaceDetector, int> work) =>
        LimitAssert.BeginsAboveMax(limit, count => GapsOf(detector => work(detector, count)));

    private static List<CoverageGap> GapsOf(Action<RaceDetector> work)
    {
        List<CoverageGap> gaps = [];
        var plans = new CallPlans(
            new FrameworkEffects([RuntimeEnvironment.GetRuntimeDirectory()], EffectAnalysis.Create, static (_, compute) => compute()));
        work(new RaceDetector(static () => string.Empty, static function => function(), plans)
        {
            Found = static _ => { },
            Limited = gaps.Add,
        });
        return gaps;
    }

    private static string SiteAt(int line) =>
        AccessSite.Of($"used `a` at A.cs:{line}", "A.Run", "A.a", initializes: false, isOfTests: false);

    private static Actor Start(RaceDetector detector) => detector.Fork(parent: null, name: null);

    private static Actor After(RaceDetector detector, Actor[] earlier)
    {
        Actor actor = Start(detector);
        Array.ForEach(earlier, one => actor.Acquire(one.Publish()));
        return actor;
    }

    private static Actor ReadAll(RaceDetector detector, object? owner, int count)
    {
        Actor reader = Start(detector);
        for (int offset = 0; offset < count; offset++)
        {
            detector.OnAccess(reader, owner, offset, MemoryEvent.Read, Site);
        }

        return reader;
    }

    private static void Nest(RaceDetector detector, Actor actor, int locks)
    {
        if (locks == 0)
        {
            return;
        }

        object gate = new();
        detector.OnLockRequest(actor, gate, Site);
        lock (gate)
        {
            detector.Order.Enter(actor, gate);
            Nest(detector, actor, locks - 1);
        }
    }

    // Rewrites a method that reads one static field several times.
    private static string[] SitesOfReads(string fieldName, int reads)
    {
        using var module = ModuleDefinition.CreateModule("Large.dll", ModuleKind.Dll);
        var type = new TypeDefinition("Large", "Table", TypeAttributes.Public, module.TypeSystem.Object);
        var field = new FieldDefinition(fieldName, FieldAttributes.Static, module.TypeSystem.Int32);
        var method = new MethodDefinition("Read", MethodAttributes.Static, module.TypeSystem.Void);
        module.Types.Add(type);
        type.Fields.Add(field);
        type.Methods.Add(method);
        ILProcessor il = method.Body.GetILProcessor();
        for (int read = 0; read < reads; read++)
        {
            il.Emit(OpCodes.Ldsfld, field);
            il.Emit(OpCodes.Pop);
        }

        il.Emit(OpCodes.Ret);
        using var core = ModuleDefinition.CreateModule("Core.dll", ModuleKind.Dll);
        var points = new AccessPoints(module, new HostedMemoryHook(module, new HookType(core, handlers: [])), _ => field);
        return [.. points.Plan(method).SelectMany(static one => one.Before).Select(static one => one.Operand).OfType<string>()];
    }
}
