using Microsoft.EntityFrameworkCore;

namespace Store.Api;

/// <summary>Bug 6: an exception leaves the lock held, so all later requests hang. The repair releases it on every path.</summary>
internal sealed class Invoices(Edition edition) : IDisposable
{
    private readonly SemaphoreSlim _numbering = new(1);

    public async Task<int> CreateAsync(StoreDb db)
    {
        await _numbering.WaitAsync();
        try
        {
            var invoice = new Invoice { Number = await db.Invoices.CountAsync() + 1 };
            db.Invoices.Add(invoice);
            await db.SaveChangesAsync();
            _numbering.Release();
            return invoice.Number;
        }
        catch when (edition.IsRepaired)
        {
            _numbering.Release();
            throw;
        }
    }

    public void Dispose() => _numbering.Dispose();
}
