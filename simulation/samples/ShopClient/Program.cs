// Five customers arrive within 100 ms, or within the number of milliseconds in the second argument. The shop has three items.

using var http = new HttpClient { BaseAddress = new Uri($"http://{args[0]}"), Timeout = TimeSpan.FromSeconds(5) };
int time = args is [_, string milliseconds] ? int.Parse(milliseconds) : 100;
bool[] bought = await Task.WhenAll(Enumerable.Range(0, 5).Select(async _ =>
{
    await Task.Delay(Random.Shared.Next(time));
    try
    {
        using HttpResponseMessage answer = await http.PostAsync("/buy", content: null);
        return answer.IsSuccessStatusCode;
    }
    catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException)
    {
        // The shop is down, or did not answer in time.
        return false;
    }
}));
int sold = bought.Count(static yes => yes);
Console.WriteLine($"sold {sold} of 3");
return sold <= 3 ? 0 : 1;
