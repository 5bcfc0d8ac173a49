using System.Collections.Concurrent;
using Microsoft.EntityFrameworkCore;

namespace Club;

public interface IGuestBook
{
    Task<List<string>> LoadAsync();
}

/// <summary>Routes that share memory. Those below /sound have no race in production.</summary>
public sealed class Lobby : IDisposable
{
    private readonly Dictionary<string, bool> _names = [];
    private readonly ConcurrentDictionary<string, bool> _safeNames = [];
    private readonly List<int> _tickets = [], _seats = [];
    private readonly ConcurrentDictionary<string, List<int>> _groups = [];
    private readonly Lock _door = new(), _alarm = new();
    private readonly Timer _sweeper, _closer;
    private int _visits;

    public Lobby()
    {
        _sweeper = new Timer(_ => _tickets.Clear(), null, TimeSpan.FromMinutes(5), TimeSpan.FromMinutes(5));
        _closer = new Timer(_ => Close());
    }

    public void Map(WebApplication app)
    {
        app.MapGet("/names", () => _names["ada"] = true);
        app.MapGet("/visits", () => ++_visits);
        app.MapGet("/tickets", AddTicket);
        app.MapGet("/door", Open);
        app.MapGet("/groups", Join);
        app.MapGet("/sound/seats", TakeSeat);
        app.MapGet("/sound/login", static (HttpClient partner) => partner.DefaultRequestHeaders.Add("User", "ada"));
        app.MapGet("/sound/names", () => _safeNames["ada"] = true);
        app.MapGet("/sound/members", static (ClubDb db) => db.Members.CountAsync());
        app.MapGet("/sound/guests", static async (IEnumerable<IGuestBook> books) =>
        {
            (await books.First().LoadAsync()).Add("ada");
            (await books.Last().LoadAsync()).Add("bob");
        });
    }

    public void Dispose()
    {
        _sweeper.Dispose();
        _closer.Dispose();
    }

    private void AddTicket()
    {
        lock (_tickets)
        {
            _tickets.Add(1);
        }
    }

    private void Join()
    {
        if (!_groups.TryAdd("chess", []))
        {
            _groups["chess"].Add(1);
        }
    }

    private void TakeSeat()
    {
        IEnumerable<int> taken = _seats.Where(static seat => seat > 0);
        lock (_seats)
        {
            _seats.Add(taken.Count());
        }
    }

    private void Open()
    {
        using Lock.Scope door = _door.EnterScope(), alarm = _alarm.EnterScope();
        _closer.Change(500, Timeout.Infinite);
    }

    private void Close()
    {
        using Lock.Scope alarm = _alarm.EnterScope(), door = _door.EnterScope();
    }
}
