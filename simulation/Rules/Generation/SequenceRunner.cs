using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Generation;

// Most sequences begin alike, with a registration, a login and the rows that a route needs. So the state after such a beginning is kept,
// and later sequences start from it. Keeping a state costs about as much as three requests, and a sequence with another beginning discards
// it. Therefore a beginning is kept only when its repetitions have cost that much.
/// <summary>Sends a step after exactly the steps that it needs. It restores the rows only if other steps have changed them.</summary>
internal sealed class SequenceRunner(ISearchedApplication application, string? environment)
{
    // Stands for trials, or for a refused step that has changed something. No sequence has this text, so the next one restores the rows.
    private const string UnknownChange = "unknown";

    // The start of the application may use up a short limit. These few steps cost less than that, and give the trials something to try.
    private const int AttemptsMin = 10;

    // The unit is one call to a server.
    private const int CostOfRequest = 4, CostOfKeeping = 20;
    private const int KeptMax = 3;

    // Tokens expire, and trials take virtual time. A login that is refused after the shorter time is repeated at once.
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10), SureLifetime = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, (Exchange[] Before, List<Exchange> Own)> _results = [];
    private readonly Dictionary<string, int> _costs = [];
    private readonly List<(SentStep[] Steps, HttpPlayer Player, DateTimeOffset At)> _kept = [];
    private List<SentStep> _sent = [];
    private string[] _previous = [];
    private HttpPlayer _player = new(application, environment);

    /// <summary>The number of steps that have been tried, without those whose result was known.</summary>
    public int Attempts { get; private set; }

    /// <summary>The route or the user's file whose request is under way; null between requests.</summary>
    public string? Current { get; private set; }

    /// <summary>Once this returns true, no further step is sent.</summary>
    public Func<bool> IsOutOfTime { get; init; } = static () => false;

    /// <summary>Whether a step has not been sent for that reason.</summary>
    public bool IsCutShort { get; private set; }

    /// <summary>Whether <see cref="Pause"/> has been called.</summary>
    public bool IsPaused { get; private set; }

    private TimeSpan Age => _kept is [var oldest, ..] ? application.Now - oldest.At : TimeSpan.Zero;

    public static string TextOf(RequestStep step) => string.Concat(step.Sequence().Select(HttpStepText.Of));

    /// <summary>Sends no further step.</summary>
    public void Pause() => IsPaused = true;

    /// <summary>Returns false after a pause, and once the time is up.</summary>
    public bool MayContinue()
    {
        IsCutShort = IsCutShort || (!IsPaused && Attempts >= AttemptsMin && IsOutOfTime());
        return !IsCutShort && !IsPaused;
    }

    /// <summary>Returns the exchanges of the step itself; none if a step before it has been refused, or if the time is up.</summary>
    public List<Exchange> Run(RequestStep step)
    {
        string key = TextOf(step);
        if (!_results.ContainsKey(key) && MayContinue())
        {
            Attempts++;
            _results[key] = Send(step.Sequence());
            if (_results[key].Own is [] or [{ AsksForLogin: true }] && step.HasLogin && Age > SureLifetime)
            {
                Rewind([]);
                _results[key] = Send(step.Sequence());
            }
        }

        return _results.GetValueOrDefault(key).Own ?? [];
    }

    /// <summary>Returns the exchanges of the whole sequence of a step that has run.</summary>
    public Exchange[] ExchangesOf(RequestStep step)
    {
        (Exchange[] before, List<Exchange> own) = _results[TextOf(step)];
        return [.. before, .. own];
    }

    /// <summary>Returns to the state after the beginning of a sequence, and returns the next requests unsent; none if that fails.</summary>
    /// <param name="step">A step that has run.</param>
    /// <param name="sentCount">The number of requests in that beginning.</param>
    /// <param name="unsentCount">The number of requests to return.</param>
    public HttpMessage[] SendUpTo(RequestStep step, int sentCount, int unsentCount)
    {
        // A file of the user is one step with several requests. It comes first, so the position is counted from the end.
        RequestStep[] sequence = step.Sequence();
        int position = sequence.Length - (ExchangesOf(step).Length - sentCount);
        if (position < 0 || sequence[position].Route is null)
        {
            return [];
        }

        _sent.Add(new(UnknownChange, []));
        bool isPrepared = Prepare(sequence[..position]);
        _sent.Add(new(UnknownChange, []));
        IEnumerable<string> texts = sequence.Skip(position).Take(unsentCount)
            .Select(static one => HttpStepText.Host + HttpStepText.Of(one));
        HttpMessage[] next = [.. texts.Select(_player.Compose).OfType<HttpMessage>()];
        return isPrepared && next.Length == unsentCount ? next : [];
    }

    private static bool Begins(IReadOnlyList<SentStep> sent, string[] texts) =>
        sent.Select(static one => one.Text).SequenceEqual(texts.Take(sent.Count));

    private (Exchange[] Before, List<Exchange> Own) Send(RequestStep[] sequence)
    {
        if (!Prepare(sequence[..^1]))
        {
            return ([], []);
        }

        Exchange[] before = [.. _sent.SelectMany(static one => one.Exchanges)];
        SentStep last = Play(sequence[^1]);
        if (last.Exchanges.Exists(static one => one.Rows is not [] || one.Response.Cookies.Any()))
        {
            _sent.Add(last.IsRefused ? new(UnknownChange, []) : last);
        }

        return (before, last.Exchanges);
    }

    /// <summary>Reaches the state after some steps. Returns false if one of them is refused.</summary>
    private bool Prepare(RequestStep[] steps)
    {
        string[] texts = Array.ConvertAll(steps, HttpStepText.Of);
        int repeated = texts.Zip(_previous).TakeWhile(static pair => pair.First == pair.Second).Count();
        _previous = texts;
        if (!Begins(_sent, texts) || Age > Lifetime)
        {
            Rewind(Age > Lifetime ? [] : texts);
        }

        foreach (RequestStep step in steps[_sent.Count..])
        {
            // A file of the user may have done what a generated step does, such as a registration.
            _sent.Add(Play(step));
            if (_sent[^1].IsRefused && steps[0].Route is not null)
            {
                _sent.Add(new(UnknownChange, []));
                return false;
            }

            if (_sent.Count == repeated)
            {
                CountRepetition(steps);
            }
        }

        return true;
    }

    /// <summary>Returns to the latest state with which some steps begin.</summary>
    private void Rewind(string[] texts)
    {
        _kept.RemoveAll(state => !Begins(state.Steps, texts));
        application.Reset(_kept.Count);
        (_sent, _player) = _kept is [.., var latest] ? ([.. latest.Steps], latest.Player.Copy()) : (new List<SentStep>(), NewPlayer());

        HttpPlayer NewPlayer() => new(application, environment);
    }

    private void CountRepetition(RequestStep[] steps)
    {
        string beginning = string.Concat(_sent.Select(static one => one.Text));
        int cost = _costs[beginning] = _costs.GetValueOrDefault(beginning)
            + _sent.Skip(_kept is [.., var latest] ? latest.Steps.Length : 0).SelectMany(static one => one.Exchanges)
                .Sum(static one => CostOfRequest + one.Calls.Count);

        // A write without a visible effect has changed the memory of the host, which only a repetition restores.
        bool IsVisible() => _sent.Zip(steps).All(static step => step.First.Exchanges.TrueForAll(one =>
            !one.IsSuccess || !SearchedRoute.MayWrite(one.Route) || new Attempt(step.Second, one).HasEffect));
        if (cost >= CostOfKeeping && _kept.Count < KeptMax && IsVisible() && application.TryKeep())
        {
            _costs.Remove(beginning);
            _kept.Add(([.. _sent], _player.Copy(), application.Now));
        }
    }

    private SentStep Play(RequestStep step)
    {
        string text = HttpStepText.Of(step);
        Current = step.Route?.Route.ToString() ?? step.Name;
        List<Exchange> sent = _player.Play("generated", HttpStepText.Host + text);
        Current = null;
        return new(text, sent);
    }

    private sealed record SentStep(string Text, List<Exchange> Exchanges)
    {
        public bool IsRefused => Exchanges is not [{ IsSuccess: true }];
    }
}
