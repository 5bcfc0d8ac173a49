// Two hosted machines: the kiosk serves its one customer after a day.

using System.Net.Sockets;

const int Port = 7000;
if (args is ["serve"])
{
    using var listener = TcpListener.Create(Port);
    listener.Start();
    using Socket customer = await listener.AcceptSocketAsync();
    await Task.Delay(TimeSpan.FromDays(1));
    await customer.SendAsync("a newspaper\n"u8.ToArray());
    await Task.Delay(Timeout.Infinite);
}
else
{
    await Task.Delay(TimeSpan.FromMinutes(1));
    DateTime arrival = DateTime.UtcNow;
    using var client = new TcpClient("kiosk", Port);
    using var reader = new StreamReader(client.GetStream());
    Console.WriteLine($"bought {await reader.ReadLineAsync()} after {(DateTime.UtcNow - arrival).TotalHours:F0} hours");
}
